/** Converts the filters of the list of invoices to MongoDB's. Pure. */
import type { Filter } from "mongodb";
import type { Static, TObject } from "typebox";
import type { InvoiceDoc } from "./model.ts";
import type { searchParams } from "./schemas.ts";

const given = <T>(
  value: T | undefined,
  filter: (value: T) => Filter<InvoiceDoc>,
): Filter<InvoiceDoc>[] => (value === undefined ? [] : [filter(value)]);

const containing = (text: string) => ({
  $regex: text.trim().replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"),
  $options: "i",
});

export const filtersOf = (
  asked: Omit<Static<TObject<typeof searchParams>>, "unitId">,
): Filter<InvoiceDoc>[] => [
  ...given(asked.status, (status) => ({ status: { $in: [status].flat() } })),
  ...given(asked.kind, (kind) => ({ kind })),
  ...given(asked.subjectId, (id) => ({ "subject.id": id })),
  ...given(asked.payerId, (payerId) => ({ payerId })),
  ...given(asked.accountId, (accountId) => ({ accountId })),
  ...given(asked.runId, (runId) => ({ runId })),
  ...given(asked.number, (number) => ({ number: number.trim().toUpperCase() })),
  ...given(asked.q, (q) => ({
    $or: [{ number: containing(q) }, { "buyer.name": containing(q) }],
  })),
  ...given(asked.issuedFrom, (time) => ({ issuedAt: { $gte: new Date(time) } })),
  ...given(asked.issuedTo, (time) => ({ issuedAt: { $lt: new Date(time) } })),
  ...given(asked.dueFrom, (time) => ({ dueAt: { $gte: new Date(time) } })),
  ...given(asked.dueTo, (time) => ({ dueAt: { $lt: new Date(time) } })),
];
