/**
 * Parses an uploaded list of units and people, and computes the changes that importing it would make. It runs in a
 * worker thread.
 */

import { type FieldError, InvalidInputError, newId } from "#backbone/basics";
import { toLocalDay } from "#shared/days";
import { loadPhoneParser } from "#shared/formats/phone";
import { findCountryByTimeZone } from "#shared/tables/conventions";
import { createFinding, toLeftOut } from "#shared/tables/findings";
import { TABLE_LIMITS } from "#shared/tables/limits";
import type { LeftOut, TableOptions, TableReport } from "#shared/tables/schemas";
import { type PackedList, packList, unpackList } from "#shared/workers/packed";
import type { ContactDoc } from "../contacts/contacts.ts";
import type { UnitDoc } from "../model.ts";
import type { Changes } from "./change-tracker.ts";
import type { KnownPerson } from "./list-known.ts";
import { type ListPlan, type PlanOptions, planList } from "./list-plan.ts";
import type { ImportRow } from "./list-rows.ts";
import type { JoinedResident, StayPlan } from "./list-stays.ts";
import { type ParsedList, readList } from "./list-table.ts";

/**
 * The input of an import: either JSON rows, or a spreadsheet file. `field` is the name of the parameter with the JSON
 * rows, for use in error paths.
 */
export interface ImportInput extends TableOptions {
  field: string;
  rows: readonly ImportRow["row"][] | undefined;
  csv?: string;
  /** The spreadsheet file, in base64. */
  file?: string;
  shareFactor?: number;
  validFrom?: string;
  isSamePerson?: boolean;
  isSameUnit?: boolean;
  answers?: string;
}

export interface PackedBuilding {
  buildingId: string;
  timeZone: string;
  units: PackedList<UnitDoc>;
  people: PackedList<ContactDoc>;
  joined: PackedList<JoinedResident>;
  former: PackedList<KnownPerson>;
}

export interface PackedChanges<D> {
  added: PackedList<D>;
  changed: PackedList<D>;
  counts: Record<keyof Changes<D>, number>;
}

export interface ImportPlan {
  units: PackedChanges<UnitDoc>;
  people: PackedChanges<ContactDoc>;
  replaced: string[];
  stays: StayPlan[];
  leavers: ListPlan["leavers"];
  jointOwners: ListPlan["jointOwners"];
  areas: ListPlan["areas"];
  faults: number;
  /** The part of the plan that is reported in the response. Its lists are cut to a maximum length. */
  told: {
    rejected: FieldError[];
    warnings?: FieldError[];
    addedUnits: string[];
    addedPeople: ListPlan["addedPeople"];
    sellers?: ListPlan["sellers"];
    leftOut: LeftOut[];
    leftOutCount: number;
    shareFactor: number;
    table?: TableReport;
  };
}

interface ImportRules
  extends Pick<PlanOptions, "now" | "addsUnits" | "required" | "partial"> {
  hasBilling: boolean;
}

const AREAS_LEFT_OUT = toLeftOut(
  "column area",
  createFinding(
    "AREAS_NEED_BILLING",
    "is not imported, because areas need the service billing. Import the list again once it is added.",
  ),
);

/**
 * Parses the list and returns the changes that importing it would make, without writing anything.
 * @throws InvalidInputError, MalformedBodyError, TooMuchWorkError
 */
export async function planImport(
  list: ImportInput,
  { buildingId, timeZone, units, people, joined, former }: PackedBuilding,
  rules: ImportRules,
): Promise<ImportPlan> {
  const country = list.country ?? findCountryByTimeZone(timeZone);
  const {
    rows,
    table,
    leftOut: skippedInFile,
  } = await readRows({ ...list, country }, rules);
  const plan = planList(
    rows,
    {
      buildingId,
      units: await unpackList(units),
      people: await unpackList(people),
      joined: await unpackList(joined),
      former: await unpackList(former),
    },
    {
      ...rules,
      newId,
      validFrom: list.validFrom,
      isSamePerson: list.isSamePerson,
      isSameUnit: list.isSameUnit,
      answers: new Map(
        list.answers?.split(",").map((pair) => pair.split(":") as [string, string]),
      ),
      readPhone: await loadPhoneParser(country),
      today: toLocalDay(rules.now, timeZone),
      // Shares are stored as whole numbers. A file's decimal shares are multiplied by a factor that is derived later.
      // Shares in JSON rows are already whole, so their default factor is 1.
      shareFactor: list.shareFactor ?? (table ? undefined : 1),
    },
  );
  const mustSkipAreas = !rules.hasBilling && plan.areas.length > 0;
  const leftOut = [
    ...(mustSkipAreas ? [AREAS_LEFT_OUT] : []),
    ...skippedInFile,
    ...plan.leftOut,
  ];
  return {
    units: await packChanges(plan.units),
    people: await packChanges(plan.people),
    replaced: plan.replaced,
    stays: plan.stays,
    leavers: plan.leavers,
    jointOwners: plan.jointOwners,
    areas: mustSkipAreas ? [] : plan.areas,
    faults: plan.faults.length,
    told: {
      rejected: plan.faults.slice(0, TABLE_LIMITS.maxTold),
      ...(plan.questions.length > 0 && {
        warnings: plan.questions.slice(0, TABLE_LIMITS.maxTold),
      }),
      addedUnits: plan.units.added.slice(0, TABLE_LIMITS.maxTold).map(({ name }) => name),
      addedPeople: plan.addedPeople.slice(0, TABLE_LIMITS.maxTold),
      ...(plan.sellers.length > 0 && { sellers: plan.sellers }),
      leftOut: leftOut.slice(0, TABLE_LIMITS.maxTold),
      leftOutCount: leftOut.length,
      shareFactor: plan.shareFactor,
      ...(table && { table }),
    },
  };
}

const packChanges = async <D>({
  added,
  changed,
  unchanged,
}: Changes<D>): Promise<PackedChanges<D>> => ({
  added: await packList(added),
  changed: await packList(changed),
  counts: { added: added.length, changed: changed.length, unchanged },
});

async function readRows(
  { field, rows, csv, file, ...options }: ImportInput,
  rules: ImportRules,
): Promise<ParsedList> {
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
