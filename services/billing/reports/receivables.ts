/** Defines what the overview counts, for its sums and its rows alike. */
import { DateTime } from "luxon";
import type { Db, Document, Filter } from "mongodb";
import { DAY_MS } from "#backbone/basics";
import type { InvoiceDoc } from "../invoices/model.ts";
import { invoices } from "../invoices/repository.ts";
import { IS_OPEN, items, OWED } from "../payers/repository.ts";
import { REST } from "../payers/standing.ts";
import { AGES, type Receivable } from "./contract.ts";

const DAYS_PER_AGE = 30;

export const STANDS = {
  status: { $in: [...OWED.status.$in, "paid"] },
} satisfies Filter<InvoiceDoc>;

export const CHARGED = { $subtract: ["$total", "$credited"] };
/** A refunded invoice is both paid and credited. */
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
  open: { $max: [0, REST] },
};

/**
 * A debt that is no invoice has no term, so it is overdue from its day on.
 * @param stages run once for the invoices and once for the other debts
 */
export async function aggregateDebts<R extends Document>(
  db: Db,
  { buildingId, timezone }: { buildingId: string; timezone: string },
  invoiceFields: Document,
  stages: Document[],
): Promise<R[]> {
  const charged = { $subtract: ["$amount", "$takenBack"] };
  const itemRow = {
    accountId: 1,
    currency: 1,
    open: 1,
    dueAt: { $dateFromString: { dateString: "$day", timezone } },
    charged,
    received: { $subtract: [charged, "$open"] },
  };
  const ofItems = [
    { $match: { buildingId, side: "debt", ...IS_OPEN } },
    { $project: itemRow },
  ];
  const ofInvoices = [
    { $match: { buildingId, accountId: { $exists: true }, ...OWED } },
    { $project: invoiceFields },
  ];
  return [
    ...(await invoices(db)
      .aggregate<R>([...ofInvoices, ...stages])
      .toArray()),
    ...(await items(db)
      .aggregate<R>([...ofItems, ...stages])
      .toArray()),
  ];
}

/** The building's own invoices, without providers' sales. @param first a month, such as 2026-01 */
export function matchMonths(
  buildingId: string,
  first: string,
  count: number,
  zone: string,
): Filter<InvoiceDoc> {
  const from = DateTime.fromISO(first, { zone });
  const to = from.plus({ months: count });
  return {
    kind: "invoice",
    soldBy: { $exists: false },
    ...STANDS,
    $or: [
      { buildingId, "period.from": { $gte: from.toISODate(), $lt: to.toISODate() } },
      {
        buildingId,
        "period.from": null,
        issuedAt: { $gte: from.toJSDate(), $lt: to.toJSDate() },
      },
    ],
  };
}

export function classifyAge(dueAt: Date, now: Date): Receivable["age"] {
  const days = (now.getTime() - dueAt.getTime()) / DAY_MS;
  return AGES[Math.max(0, Math.ceil(days / DAYS_PER_AGE))] ?? "over_90";
}
