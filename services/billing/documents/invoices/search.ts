/** Converts the search parameters of the invoice list to MongoDB filters. This file does not access the database. */
import type { Filter } from "mongodb";
import type { Static, TObject } from "typebox";
import { escapeRegExp } from "#backbone/basics";
import type { InvoiceDoc } from "./model.ts";
import type { searchParams } from "./schemas.ts";

const filterIfSet = <T>(
  value: T | undefined,
  filter: (value: T) => Filter<InvoiceDoc>,
): Filter<InvoiceDoc>[] => (value === undefined ? [] : [filter(value)]);

const toSubstringRegex = (text: string) => ({
  $regex: escapeRegExp(text.trim()),
  $options: "i",
});

/** Matches the overpaid invoices of jobs. What is overpaid of any other invoice becomes the payer's credit at once. */
export const OVERPAID_FILTER: Filter<InvoiceDoc> = {
  soldBy: { $exists: true },
  credited: { $gt: 0 },
  $expr: { $gt: [{ $add: ["$paid", "$credited"] }, "$total"] },
};

export const buildSearchFilters = (
  params: Omit<Static<TObject<typeof searchParams>>, "unitId">,
): Filter<InvoiceDoc>[] => [
  ...filterIfSet(params.status, (status) => ({ status: { $in: [status].flat() } })),
  ...filterIfSet(params.kind, (kind) => ({ kind })),
  ...filterIfSet(params.subjectId, (id) => ({ "subject.id": id })),
  ...filterIfSet(params.payerId, (payerId) => ({ payerId })),
  ...filterIfSet(params.accountId, (accountId) => ({ accountId })),
  ...filterIfSet(params.runId, (runId) => ({ runId })),
  ...filterIfSet(params.number, (number) => ({ number: number.trim().toUpperCase() })),
  ...filterIfSet(params.q, (q) => ({
    $or: [{ number: toSubstringRegex(q) }, { "buyer.name": toSubstringRegex(q) }],
  })),
  ...(params.overpaid ? [OVERPAID_FILTER] : []),
  ...filterIfSet(params.issuedFrom, (time) => ({ issuedAt: { $gte: new Date(time) } })),
  ...filterIfSet(params.issuedTo, (time) => ({ issuedAt: { $lt: new Date(time) } })),
  ...filterIfSet(params.dueFrom, (time) => ({ dueAt: { $gte: new Date(time) } })),
  ...filterIfSet(params.dueTo, (time) => ({ dueAt: { $lt: new Date(time) } })),
];
