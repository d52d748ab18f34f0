/** Builds a statement of account, which lists the ledger postings of one payer by day, with a running balance. */

import type { Db } from "mongodb";
import type { Static } from "typebox";
import { CHUNK_SIZE } from "#backbone/basics";
import { type Messages, messages } from "#shared/messages";
import { refunds } from "../../documents/card-payments/repository.ts";
import { PeriodBackwardsError } from "../../documents/invoices/errors.ts";
import { invoices } from "../../documents/invoices/repository.ts";
import type { SettingsDoc } from "../../documents/invoices/settings.ts";
import { parseCause } from "../ledger/cause.ts";
import { type PostingDoc, postings } from "../ledger/postings.ts";
import type { AccountDoc } from "./account.ts";
import { buildPostingsFilter } from "./balances.ts";
import { findCorrectedKind, loadReasons } from "./corrected-lines.ts";
import { AccountStatementTooLongError } from "./errors.ts";
import type { AccountStatementSchema, LineKindSchema } from "./schemas.ts";

export type AccountStatement = Static<typeof AccountStatementSchema>;
export type LineKind = Static<typeof LineKindSchema>;

export const MAX_ACCOUNT_LINES = 2_000;

/** Maps the beginning of a posting's `cause` to the kind of its line on the statement. The first match wins. */
const KIND_BY_CAUSE_PREFIX: readonly (readonly [string, LineKind])[] = [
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

/**
 * The postings that move the money for a marketplace job, by the beginning of their `cause`, each with the text that
 * explains its line. They add up to zero once the job has ended.
 */
const JOB_STEPS: readonly (readonly [string, keyof Messages["statement/jobs"]])[] = [
  ["payment.succeeded", "paid"],
  ["refund.accepted", "refunded"],
  ["job.earned", "earned"],
  ["job.reversed", "reversed"],
  ["job.returned", "returned"],
];

const findJobStep = ({ subject, cause }: PostingDoc) =>
  subject.type === "quote"
    ? JOB_STEPS.find(([prefix]) => cause.startsWith(prefix))?.[1]
    : undefined;

const getJobAmount = (posting: PostingDoc): number =>
  findJobStep(posting) ? posting.amount : 0;

/**
 * Returns a function that finds the invoice or credit note for a posting. It looks for the id in the posting's `cause`
 * first. For a payment, it falls back to the invoice for what was paid (the posting's `subject`).
 */
async function loadDocumentLookup(db: Db, postings: readonly PostingDoc[]) {
  const subjectIds = postings.map(({ subject }) => subject.id);
  const documents = await invoices(db)
    .find(
      { "subject.id": { $in: subjectIds } },
      { projection: { kind: 1, number: 1, subject: 1, period: 1, lines: { $slice: 1 } } },
    )
    .batchSize(CHUNK_SIZE)
    .toArray();
  const byId = new Map(documents.map((document) => [document._id, document]));
  const bySubject = new Map(
    documents.flatMap((document) =>
      document.kind === "invoice" ? [[document.subject.id, document] as const] : [],
    ),
  );
  return ({ cause, subject }: PostingDoc) =>
    byId.get(parseCause(cause).id) ?? bySubject.get(subject.id);
}

/**
 * Loads the statement of a payer account for a range of days.
 * @throws PeriodBackwardsError, AccountStatementTooLongError
 */
export async function loadAccountStatement(
  db: Db,
  account: AccountDoc,
  settings: SettingsDoc,
  options: { from?: string; to?: string; currency?: string; withNotes?: boolean },
): Promise<AccountStatement> {
  const { from = null, to = null } = options;
  if (from && to && to < from) throw new PeriodBackwardsError();
  const postingsFilter = buildPostingsFilter(account);
  const currency =
    options.currency ??
    settings.currency ??
    (await postings(db).findOne(postingsFilter))?.currency ??
    "";
  const postingsInRange: PostingDoc[] = [];
  let [opening, reserved] = [0, 0];
  for await (const posting of postings(db)
    .find({ ...postingsFilter, currency })
    .batchSize(CHUNK_SIZE)) {
    const { day } = posting;
    if (to && day > to) continue;
    reserved -= getJobAmount(posting);
    if (from && day < from) opening += posting.amount;
    else postingsInRange.push(posting);
    if (postingsInRange.length > MAX_ACCOUNT_LINES)
      throw new AccountStatementTooLongError(MAX_ACCOUNT_LINES);
  }
  postingsInRange.sort((a, b) => (a.day + a._id < b.day + b._id ? -1 : 1));
  const findDocument = await loadDocumentLookup(db, postingsInRange);
  const reasons = options.withNotes ? await loadReasons(db, account._id) : undefined;
  const failedRefunds = Map.groupBy(
    await refunds(db)
      .find({ status: "failed", buildingId: account.buildingId })
      .toArray(),
    ({ _id, splitFrom = _id }) => `refund.accepted/${splitFrom}`,
  );
  let balance = opening;
  const lines = postingsInRange.map((posting) => {
    const { day, movedOn, cause, amount } = posting;
    const kind =
      KIND_BY_CAUSE_PREFIX.find(([prefix]) => cause.startsWith(prefix))?.[1] ??
      "correction";
    const corrects = kind === "correction" && findCorrectedKind(posting);
    const note = kind === "correction" && reasons?.get(parseCause(cause).id);
    const document = findDocument(posting);
    const failedAmount = failedRefunds
      .get(cause)
      ?.reduce((sum, refund) => sum + refund.amount, 0);
    const jobStep = findJobStep(posting);
    const explanation = jobStep && messages(settings.language)["statement/jobs"][jobStep];
    balance += amount;
    return {
      day,
      ...(movedOn && { movedOn }),
      kind,
      ...(corrects && { corrects }),
      ...(note && { note }),
      ...(failedAmount && { failedAmount }),
      invoiceId: document?._id ?? null,
      number: document?.number ?? null,
      text: [explanation, document?.lines[0]?.text].filter(Boolean).join(": "),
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
    ...(reserved > 0 && { reserved }),
  };
}
