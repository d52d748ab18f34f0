/**
 * Checks that the ledger's balances are correct for every past day.
 * Other checks prove that today's balances equal the sums of the documents (receipts, transfers and so on). The past
 * balances are then correct too, provided that each document and its corrections change the ledger only on the
 * document's own day. This file checks that condition.
 */
import { toAccountGroup } from "../../services/billing/books/ledger/accounts.ts";
import type { PostingDoc } from "../../services/billing/books/ledger/postings.ts";

interface DatedDocument {
  _id: string;
  day: string;
}

export interface DailyBooks {
  postings: readonly PostingDoc[];
  items: readonly DatedDocument[];
  transfers: readonly DatedDocument[];
}

const DOCUMENT_CAUSE_PATTERN =
  /^(?:receipt|repayment|opening|write_off|transfer)\.[a-z_]+\/([^/]+)/;

const getRealDay = ({ movedOn, day }: PostingDoc): string | undefined => movedOn ?? day;

function findUnbalanced(
  postings: readonly PostingDoc[],
  toKey: (posting: PostingDoc) => string,
): [key: string, sum: number][] {
  return [...Map.groupBy(postings, toKey)]
    .map(([key, group]): [string, number] => [
      key,
      group.reduce((sum, { amount }) => sum + amount, 0),
    ])
    .filter(([, sum]) => sum !== 0);
}

/** Returns one sentence for each inconsistency, or an empty list if there is none. */
export function findDailyFaults({ postings, items, transfers }: DailyBooks): string[] {
  const dayByDocument = new Map(
    [...items, ...transfers].map(({ _id, day }) => [_id, day]),
  );
  const parseDocumentId = ({ cause }: PostingDoc) =>
    DOCUMENT_CAUSE_PATTERN.exec(cause)?.[1];
  // Collect the postings whose day differs from their document's day. This includes all postings for the transfers of a
  // withdrawn bank statement, because those transfers have been deleted.
  const misdatedPostings = postings.filter((posting) => {
    const id = parseDocumentId(posting);
    // The bank account's opening balance is skipped, because it has no document. Its id is the building's id.
    return (
      id !== undefined &&
      id !== posting.buildingId &&
      getRealDay(posting) !== dayByDocument.get(id)
    );
  });
  const postingByCause = new Map(postings.map((posting) => [posting.cause, posting]));
  return [
    ...findUnbalanced(
      postings,
      ({ buildingId, day, currency }) => `${day} of ${buildingId} in ${currency}`,
    ).map(([key, sum]) => `The day ${key} adds up to ${sum}.`),
    ...findUnbalanced(
      misdatedPostings,
      (posting) =>
        `${parseDocumentId(posting)} moves ${toAccountGroup(posting.account)} on ${getRealDay(posting)}`,
    ).map(([key, sum]) => `${key} by ${sum}, which is not its day.`),
    ...[...postingByCause.values()].flatMap((reversal) => {
      const original = postingByCause.get(reversal.undoes ?? "");
      return original && getRealDay(original) !== getRealDay(reversal)
        ? `${reversal.cause} is not dated like ${original.cause}.`
        : [];
    }),
  ];
}
