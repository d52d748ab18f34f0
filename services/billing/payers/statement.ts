/** A statement of account: the postings on a payer's `receivable`, by their day in the journal. */

import type { Db } from "mongodb";
import type { Static } from "typebox";
import { CHUNK_SIZE } from "#backbone/basics";
import { dayIn } from "../basics/days.ts";
import { PeriodBackwardsError } from "../invoices/errors.ts";
import { invoices } from "../invoices/repository.ts";
import type { SettingsDoc } from "../invoices/settings.ts";
import { parseCause } from "../ledger/cause.ts";
import { type PostingDoc, postings } from "../ledger/postings.ts";
import type { AccountDoc } from "./account.ts";
import { findCorrectedKind, loadReasons } from "./corrected-lines.ts";
import { AccountStatementTooLongError } from "./errors.ts";
import type { AccountStatementSchema, LineKindSchema } from "./schemas.ts";
import { postingsOf } from "./standing.ts";

export type AccountStatement = Static<typeof AccountStatementSchema>;
export type LineKind = Static<typeof LineKindSchema>;

export const MAX_ACCOUNT_LINES = 2_000;

/** By the beginning of a posting's cause. */
const KINDS: readonly (readonly [string, LineKind])[] = [
  ["invoice.", "invoice"],
  ["credit_note.", "credit_note"],
  ["payment.succeeded", "payment"],
  ["receipt.booked", "payment"],
  ["transfer.matched", "payment"],
  ["transfer.repaid", "repayment"],
  ["repayment.booked", "repayment"],
  ["opening.booked", "opening"],
  ["write_off.booked", "write_off"],
  ["refund.", "refund"],
  ["transfer.returned", "return"],
  ["payment.", "return"],
  ["dispute.", "return"],
  ["job.", "job"],
];

/** A cause names its own document; for a payment that is the invoice of its subject. */
async function documentsOf(db: Db, postings: readonly PostingDoc[]) {
  const subjectIds = postings.map(({ subject }) => subject.id);
  const found = await invoices(db)
    .find(
      { "subject.id": { $in: subjectIds } },
      { projection: { kind: 1, number: 1, subject: 1, period: 1, lines: { $slice: 1 } } },
    )
    .batchSize(CHUNK_SIZE)
    .toArray();
  const byId = new Map(found.map((one) => [one._id, one]));
  const bySubject = new Map(
    found.flatMap((one) =>
      one.kind === "invoice" ? [[one.subject.id, one] as const] : [],
    ),
  );
  return ({ cause, subject }: PostingDoc) =>
    byId.get(parseCause(cause).id) ?? bySubject.get(subject.id);
}

/** @throws PeriodBackwardsError, AccountStatementTooLongError */
export async function statementOf(
  db: Db,
  account: AccountDoc,
  settings: SettingsDoc,
  asked: { from?: string; to?: string; currency?: string; withNotes?: boolean },
): Promise<AccountStatement> {
  const { from = null, to = null } = asked;
  if (from && to && to < from) throw new PeriodBackwardsError();
  const own = postingsOf(account);
  const currency =
    asked.currency ??
    settings.currency ??
    (await postings(db).findOne(own))?.currency ??
    "";
  const within: (PostingDoc & { day: string })[] = [];
  let opening = 0;
  for await (const posting of postings(db)
    .find({ ...own, currency })
    .batchSize(CHUNK_SIZE)) {
    const day = posting.day ?? dayIn(posting.at, settings.house.timeZone);
    if (from && day < from) opening += posting.amount;
    else if (!to || day <= to) within.push({ ...posting, day });
    if (within.length > MAX_ACCOUNT_LINES)
      throw new AccountStatementTooLongError(MAX_ACCOUNT_LINES);
  }
  within.sort((a, b) => (a.day + a._id < b.day + b._id ? -1 : 1));
  const documentOf = await documentsOf(db, within);
  const reasons = asked.withNotes ? await loadReasons(db, account._id) : undefined;
  let balance = opening;
  const lines = within.map((posting) => {
    const { day, movedOn, cause, amount } = posting;
    const kind = KINDS.find(([start]) => cause.startsWith(start))?.[1] ?? "correction";
    const corrects = kind === "correction" && findCorrectedKind(posting);
    const note = kind === "correction" && reasons?.get(parseCause(cause).id);
    const document = documentOf(posting);
    balance += amount;
    return {
      day,
      ...(movedOn && { movedOn }),
      kind,
      ...(corrects && { corrects }),
      ...(note && { note }),
      invoiceId: document?._id ?? null,
      number: document?.number ?? null,
      text: document?.lines[0]?.text ?? "",
      ...(document?.period && { period: document.period }),
      amount,
      balance,
    };
  });
  const { _id: accountId, name, address } = account;
  return {
    accountId,
    name,
    address,
    currency,
    from,
    to,
    opening,
    lines,
    closing: balance,
  };
}
