/**
 * Checks the books of every day. Today's balances are the sums of the documents (payer-accounts.ts). So are those of every
 * earlier day, if each document with all of its corrections has moved the ledger on its own day only. Pure.
 */
import { toAccountGroup } from "../../services/billing/ledger/accounts.ts";
import type { PostingDoc } from "../../services/billing/ledger/postings.ts";

interface DatedDocument {
  _id: string;
  day: string;
}

export interface DailyBooks {
  postings: readonly PostingDoc[];
  items: readonly DatedDocument[];
  transfers: readonly DatedDocument[];
}

const OF_DOCUMENT = /^(?:receipt|repayment|opening|write_off|transfer)\.[a-z_]+\/([^/]+)/;

const realDay = ({ movedOn, day }: PostingDoc): string | undefined => movedOn ?? day;

function findUnbalanced(
  postings: readonly PostingDoc[],
  toKey: (posting: PostingDoc) => string,
): [key: string, sum: number][] {
  return [...Map.groupBy(postings, toKey)]
    .map(([key, some]): [string, number] => [
      key,
      some.reduce((sum, { amount }) => sum + amount, 0),
    ])
    .filter(([, sum]) => sum !== 0);
}

/** Describes each inconsistency; empty if there are none. */
export function findDailyFaults({ postings, items, transfers }: DailyBooks): string[] {
  const days = new Map([...items, ...transfers].map(({ _id, day }) => [_id, day]));
  const parseId = ({ cause }: PostingDoc) => OF_DOCUMENT.exec(cause)?.[1];
  // The transfers of a withdrawn statement are gone, and so have no day at all.
  const elsewhere = postings.filter((posting) => {
    const id = parseId(posting);
    // The opening balance of the bank account has the id of its building, and is no item.
    return (
      id !== undefined && id !== posting.buildingId && realDay(posting) !== days.get(id)
    );
  });
  const byCause = new Map(postings.map((posting) => [posting.cause, posting]));
  return [
    ...findUnbalanced(
      postings,
      ({ buildingId, day, currency }) => `${day} of ${buildingId} in ${currency}`,
    ).map(([key, sum]) => `The day ${key} adds up to ${sum}.`),
    ...findUnbalanced(
      elsewhere,
      (one) => `${parseId(one)} moves ${toAccountGroup(one.account)} on ${realDay(one)}`,
    ).map(([key, sum]) => `${key} by ${sum}, which is not its day.`),
    ...[...byCause.values()].flatMap((undo) => {
      const original = byCause.get(undo.undoes ?? "");
      return original && realDay(original) !== realDay(undo)
        ? `${undo.cause} is not dated like ${original.cause}.`
        : [];
    }),
  ];
}
