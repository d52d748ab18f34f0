/**
 * The queries for a building's money overview. Its totals and its detail rows share them, so that the two always agree.
 */

import type { Db, Document, Filter } from "mongodb";
import { DAY_MS } from "#backbone/basics";
import { toTimestamp } from "#shared/days";
import { OUTSTANDING_EXPRESSION } from "../../books/payers/balances.ts";
import { items, OPEN_ITEM_FILTER, UNPAID_FILTER } from "../../books/payers/repository.ts";
import type { InvoiceDoc } from "../../documents/invoices/model.ts";
import { invoices } from "../../documents/invoices/repository.ts";
import { AGES, type Receivable } from "./contract.ts";

const DAYS_PER_AGE_BUCKET = 30;

/** One building, or several in the same time zone. */
type BuildingIds = string | { $in: string[] };

export const ISSUED_NOT_VOID = {
  status: { $in: [...UNPAID_FILTER.status.$in, "paid"] },
} satisfies Filter<InvoiceDoc>;

export const CHARGED = { $subtract: ["$total", "$credited"] };
/**
 * The paid amount of an invoice, without write-offs. It is capped at the charged amount, because a refunded invoice
 * counts as both paid and credited.
 */
export const RECEIVED = {
  $min: [CHARGED, { $subtract: ["$paid", { $ifNull: ["$writtenOff", 0] }] }],
};

export const INVOICE_ROW = {
  number: 1,
  accountId: 1,
  currency: 1,
  name: "$buyer.name",
  dueAt: { $ifNull: ["$dueAt", "$issuedAt"] },
  charged: CHARGED,
  received: RECEIVED,
  open: { $max: [0, OUTSTANDING_EXPRESSION] },
};

/**
 * Runs an aggregation over a building's unpaid invoices and its other debts, such as opening balances. A debt without
 * an invoice has no payment term, so it is overdue from its own day on.
 * @param stages the final stages, which run once for the invoices and once for the other debts
 */
export async function aggregateDebts<R extends Document>(
  db: Db,
  { buildingId, timezone }: { buildingId: BuildingIds; timezone: string },
  invoiceFields: Document,
  stages: Document[],
): Promise<R[]> {
  const charged = { $subtract: ["$amount", "$takenBack"] };
  const itemRow = {
    buildingId: 1,
    accountId: 1,
    currency: 1,
    open: 1,
    dueAt: { $dateFromString: { dateString: "$day", timezone } },
    charged,
    received: { $subtract: [charged, "$open"] },
  };
  const itemStages = [
    { $match: { buildingId, side: "debt", ...OPEN_ITEM_FILTER } },
    { $project: itemRow },
  ];
  const invoiceStages = [
    { $match: { buildingId, accountId: { $exists: true }, ...UNPAID_FILTER } },
    { $project: invoiceFields },
  ];
  return [
    ...(await invoices(db)
      .aggregate<R>([...invoiceStages, ...stages])
      .toArray()),
    ...(await items(db)
      .aggregate<R>([...itemStages, ...stages])
      .toArray()),
  ];
}

/**
 * Builds the filter for a building's invoices of `count` months, without the sales of service providers. An invoice
 * belongs to the month in which its period begins, or else to the month in which it was issued.
 * @param firstMonth a month such as 2026-01
 */
export function matchMonths(
  buildingId: BuildingIds,
  firstMonth: string,
  count: number,
  zone: string,
): Filter<InvoiceDoc> {
  const from = Temporal.PlainDate.from(`${firstMonth}-01`);
  const to = from.add({ months: count });
  return {
    kind: "invoice",
    soldBy: { $exists: false },
    ...ISSUED_NOT_VOID,
    $or: [
      { buildingId, "period.from": { $gte: from.toString(), $lt: to.toString() } },
      {
        buildingId,
        "period.from": null,
        issuedAt: {
          $gte: new Date(toTimestamp(from, zone)),
          $lt: new Date(toTimestamp(to, zone)),
        },
      },
    ],
  };
}

export function classifyAge(dueAt: Date, now: Date): Receivable["age"] {
  const days = (now.getTime() - dueAt.getTime()) / DAY_MS;
  return AGES[Math.max(0, Math.ceil(days / DAYS_PER_AGE_BUCKET))] ?? "over_90";
}
