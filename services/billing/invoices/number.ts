/**
 * Numbers of invoices and credit notes: `LIME-2026-17`, `LIME-CN-2026-3`. Those issued on behalf of providers use
 * separate series (`LIME-JOB-2026-5`), so that the building's own have no gaps.
 */
import type { Tx } from "#backbone";
import { declareCollection } from "#shared/mongo/collection";
import { referenceOf } from "../basics/reference.ts";

export type Kind = "invoice" | "credit_note";

const counters = declareCollection<CounterDoc>("counters");

interface CounterDoc {
  _id: string;
  value: number;
}

/** A restore leaves this counter. Series that are new in that year begin above it, because they may have been begun and lost. */
export const floorId = (year: number): string => `restored/${year}`;

export interface Series {
  buildingId: string;
  kind: Kind;
  /** Letters only, so that the creditor reference derived from a number is unambiguous. */
  prefix: string;
  year: number;
  ofProviders: boolean;
}

/** Pure. */
export const numberOf = (
  { kind, prefix, year, ofProviders }: Series,
  count: number,
): string =>
  [
    prefix,
    ...(ofProviders ? ["JOB"] : []),
    ...(kind === "credit_note" ? ["CN"] : []),
    year,
    count,
  ].join("-");

/** Derives the creditor reference for bank transfers from an invoice number. Pure. */
export const referenceOfNumber = (number: string): string =>
  referenceOf(number.replaceAll("-", ""));

/**
 * Allocates the next `count` numbers of a series. The counter is updated in the issuing transaction, so no number is
 * skipped or reused, even after an abort.
 */
export async function nextNumbers(
  tx: Tx<"billing">,
  series: Series,
  count: number,
): Promise<string[]> {
  const { buildingId, kind, year, ofProviders } = series;
  const row = ofProviders ? `job_${kind}` : kind;
  const advance = async (by: number): Promise<number> => {
    const counter = await counters(tx).findOneAndUpdate(
      { _id: `${buildingId}/${row}/${year}` },
      { $inc: { value: by } },
      { upsert: true },
    );
    return (counter as CounterDoc).value;
  };
  const counted = await advance(count);
  const floor = counted === count && (await counters(tx).findOne({ _id: floorId(year) }));
  const last = floor ? await advance(floor.value) : counted;
  return Array.from({ length: count }, (_, index) =>
    numberOf(series, last - count + 1 + index),
  );
}
