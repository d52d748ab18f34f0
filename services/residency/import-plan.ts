/** Reads a list and plans its import. Runs in a worker thread. */
import { type FieldError, InvalidInputError, newId } from "#backbone/basics";
import { phoneReader } from "#shared/formats/phone";
import { type Packed, pack, unpack } from "#shared/workers/packed";
import type { ContactDoc } from "./contacts.ts";
import { readCsv } from "./contacts-csv.ts";
import { type Changes, planList, type Rules } from "./list-plan.ts";
import type { Column, PlacedRow } from "./list-rows.ts";
import type { UnitDoc } from "./model.ts";

/** Maximum number of errors in a response. */
const MAX_TOLD = 100;

/** A list as it was sent: as rows of JSON in `field`, or as CSV. */
export interface SentList {
  field: string;
  rows: readonly PlacedRow["row"][] | undefined;
  csv: string | undefined;
}

export interface PackedHouse {
  buildingId: string;
  units: Packed<UnitDoc>;
  people: Packed<ContactDoc>;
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
  /** The first faults, and how many there are. */
  rejected: FieldError[];
  faults: number;
}

/** @throws InvalidInputError */
export async function planImport(
  list: SentList,
  { buildingId, units, people }: PackedHouse,
  rules: Pick<Rules, "now" | "addsUnits" | "required">,
): Promise<ImportPlan> {
  const plan = planList(
    rowsOf(list, rules.required),
    { buildingId, units: await unpack(units), people: await unpack(people) },
    { ...rules, newId, phoneOf: await phoneReader() },
  );
  return {
    units: await packed(plan.units),
    people: await packed(plan.people),
    replaced: plan.replaced,
    rejected: plan.faults.slice(0, MAX_TOLD),
    faults: plan.faults.length,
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

function rowsOf(
  { field, rows, csv }: SentList,
  required: readonly Column[],
): PlacedRow[] {
  if (csv !== undefined) return readCsv(csv, required);
  if (rows) return rows.map((row, index) => ({ place: `/${field}/${index}`, row }));
  const errors = [{ path: `/${field}`, message: "is required" }];
  throw new InvalidInputError(`Send ${field} as JSON, or as text/csv.`, { errors });
}
