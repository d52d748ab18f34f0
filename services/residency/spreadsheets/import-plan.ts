/** Reads a list and plans its import. Runs in a worker thread. */
import { DateTime } from "luxon";
import { type FieldError, InvalidInputError, newId } from "#backbone/basics";
import { phoneReader } from "#shared/formats/phone";
import { countryOfZone } from "#shared/tables/conventions";
import { finding, toLeftOut } from "#shared/tables/findings";
import { TABLE_LIMITS } from "#shared/tables/limits";
import type { LeftOut, TableOptions, TableReport } from "#shared/tables/schemas";
import { type Packed, pack, unpack } from "#shared/workers/packed";
import type { ContactDoc } from "../contacts/contacts.ts";
import type { UnitDoc } from "../model.ts";
import { type Changes, type ListPlan, planList, type Rules } from "./list-plan.ts";
import type { PlacedRow } from "./list-rows.ts";
import type { Joined, StayPlan } from "./list-stays.ts";
import { type ReadList, readList } from "./list-table.ts";

/** A list as it was sent: as rows of JSON in `field`, or as a file. */
export interface SentList extends TableOptions {
  field: string;
  rows: readonly PlacedRow["row"][] | undefined;
  csv?: string;
  /** In base64. */
  file?: string;
  shareFactor?: number;
  validFrom?: string;
  isSamePerson?: boolean;
}

export interface PackedHouse {
  buildingId: string;
  timeZone: string;
  units: Packed<UnitDoc>;
  people: Packed<ContactDoc>;
  joined: Packed<Joined>;
}

export interface PackedChanges<D> {
  added: Packed<D>;
  changed: Packed<D>;
  counts: Record<keyof Changes<D>, number>;
}

export interface ImportPlan {
  units: PackedChanges<UnitDoc>;
  people: PackedChanges<ContactDoc>;
  replaced: string[];
  stays: StayPlan[];
  areas: ListPlan["areas"];
  faults: number;
  /** For the answer, with the beginning of each list. */
  told: {
    rejected: FieldError[];
    warnings?: FieldError[];
    leftOut: LeftOut[];
    leftOutCount: number;
    shareFactor: number;
    table?: TableReport;
  };
}

interface ImportRules extends Pick<Rules, "now" | "addsUnits" | "required" | "partial"> {
  hasBilling: boolean;
}

const AREAS_LEFT_OUT = toLeftOut(
  "column area",
  finding(
    "AREAS_NEED_BILLING",
    "is not imported, because areas need the service billing. Import the list again once it is added.",
  ),
);

/** @throws InvalidInputError, MalformedBodyError, TooMuchWorkError */
export async function planImport(
  list: SentList,
  { buildingId, timeZone, units, people, joined }: PackedHouse,
  rules: ImportRules,
): Promise<ImportPlan> {
  const country = list.country ?? countryOfZone(timeZone);
  const { rows, table, leftOut: ofFile } = await rowsOf({ ...list, country }, rules);
  const plan = planList(
    rows,
    {
      buildingId,
      units: await unpack(units),
      people: await unpack(people),
      joined: await unpack(joined),
    },
    {
      ...rules,
      newId,
      validFrom: list.validFrom,
      isSamePerson: list.isSamePerson,
      phoneOf: await phoneReader(country),
      today: DateTime.fromJSDate(rules.now, { zone: timeZone }).toISODate() ?? "",
      // In JSON, shares are on the scale in which they are stored.
      shareFactor: list.shareFactor ?? (table ? undefined : 1),
    },
  );
  const losesAreas = !rules.hasBilling && plan.areas.length > 0;
  const leftOut = [...(losesAreas ? [AREAS_LEFT_OUT] : []), ...ofFile, ...plan.leftOut];
  return {
    units: await packed(plan.units),
    people: await packed(plan.people),
    replaced: plan.replaced,
    stays: plan.stays,
    areas: losesAreas ? [] : plan.areas,
    faults: plan.faults.length,
    told: {
      rejected: plan.faults.slice(0, TABLE_LIMITS.maxTold),
      ...(plan.warnings.length > 0 && {
        warnings: plan.warnings.slice(0, TABLE_LIMITS.maxTold),
      }),
      leftOut: leftOut.slice(0, TABLE_LIMITS.maxTold),
      leftOutCount: leftOut.length,
      shareFactor: plan.shareFactor,
      ...(table && { table }),
    },
  };
}

const packed = async <D>({
  added,
  changed,
  unchanged,
}: Changes<D>): Promise<PackedChanges<D>> => ({
  added: await pack(added),
  changed: await pack(changed),
  counts: { added: added.length, changed: changed.length, unchanged },
});

async function rowsOf(
  { field, rows, csv, file, ...options }: SentList,
  rules: ImportRules,
): Promise<ReadList> {
  const content = file === undefined ? csv : Buffer.from(file, "base64");
  if (content !== undefined) return readList(content, rules, options);
  if (rows)
    return {
      rows: rows.map((row, index) => ({ place: `/${field}/${index}`, row })),
      leftOut: [],
    };
  const errors = [{ path: `/${field}`, message: "is required" }];
  throw new InvalidInputError(`Send ${field} as JSON, or a file as text/csv or .xlsx.`, {
    errors,
  });
}
