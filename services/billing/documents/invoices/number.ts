/**
 * Numbers invoices and credit notes, such as `LIME-2026-17` and `LIME-CN-2026-3`. Invoices in the name of service
 * providers have separate series (`LIME-JOB-2026-5`), so that the building's own series have no gaps.
 */
import type { Tx } from "#backbone";
import { declareCollection } from "#shared/mongo/collection";
import { buildReference } from "../basics/reference.ts";

export type Kind = "invoice" | "credit_note";

const counters = declareCollection<CounterDoc>("counters");

interface CounterDoc {
  _id: string;
  value: number;
}

/**
 * Returns the id of the counter that is written when a database backup is restored. Invoices that were issued after the
 * backup are lost, but their numbers must not be used again. So a number series that is new in that year starts above
 * this counter's value.
 */
export const toRestoreCounterId = (year: number): string => `restored/${year}`;

export interface Series {
  buildingId: string;
  kind: Kind;
  /** The prefix has only letters, so that the payment reference that is derived from an invoice number is unambiguous. */
  prefix: string;
  year: number;
  isProviderSeries: boolean;
}

/** Formats an invoice number such as `LIME-CN-2026-3`. It does not access the database. */
export const formatInvoiceNumber = (
  { kind, prefix, year, isProviderSeries }: Series,
  sequenceNumber: number,
): string =>
  [
    prefix,
    ...(isProviderSeries ? ["JOB"] : []),
    ...(kind === "credit_note" ? ["CN"] : []),
    year,
    sequenceNumber,
  ].join("-");

/** Derives the creditor reference for bank transfers from an invoice number. It does not access the database. */
export const numberToReference = (number: string): string =>
  buildReference(number.replaceAll("-", ""));

/**
 * Allocates the next `count` numbers of a series. The counter is updated in the issuing transaction, so an abort
 * neither skips nor reuses a number. After a backup was restored, a new series starts above the numbers that may have
 * been lost.
 */
export async function allocateNumbers(
  tx: Tx<"billing">,
  series: Series,
  count: number,
): Promise<string[]> {
  const { buildingId, kind, year, isProviderSeries } = series;
  const seriesKey = isProviderSeries ? `job_${kind}` : kind;
  const incrementCounter = async (increment: number): Promise<number> => {
    const counter = await counters(tx).findOneAndUpdate(
      { _id: `${buildingId}/${seriesKey}/${year}` },
      { $inc: { value: increment } },
      { upsert: true },
    );
    return (counter as CounterDoc).value;
  };
  const counterValue = await incrementCounter(count);
  const restoreCounter =
    counterValue === count &&
    (await counters(tx).findOne({ _id: toRestoreCounterId(year) }));
  const lastNumber = restoreCounter
    ? await incrementCounter(restoreCounter.value)
    : counterValue;
  return Array.from({ length: count }, (_, index) =>
    formatInvoiceNumber(series, lastNumber - count + 1 + index),
  );
}
