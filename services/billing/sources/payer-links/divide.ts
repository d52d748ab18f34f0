/**
 * When a wrong link between a user and a payer account is undone, this module decides which invoices and payments
 * belong to the user, and which stay with the original payer. The functions are pure.
 */

import type { Static } from "typebox";
import { receivable } from "../../books/ledger/accounts.ts";
import { parseCause } from "../../books/ledger/cause.ts";
import type { PostingDoc } from "../../books/ledger/postings.ts";
import { type AccountDoc, buildLookupKey } from "../../books/payers/account.ts";
import { NotMovableError } from "../../books/payers/errors.ts";
import {
  type AllocationDoc,
  type ItemDoc,
  toSignedAmount,
} from "../../books/payers/item.ts";
import type { InvoiceDoc } from "../../documents/invoices/model.ts";
import type { MovableSchema } from "./contract.ts";

/** All records of a payer account that is linked to the user `userId`. */
export interface AccountContents {
  account: AccountDoc;
  userId: string;
  /** The issued invoices and credit notes. Drafts are left out. */
  invoices: InvoiceDoc[];
  items: ItemDoc[];
  allocations: AllocationDoc[];
  postings: PostingDoc[];
}

export type MovedRecords = Pick<AccountContents, "invoices" | "items" | "postings">;
type MovableLine = Static<typeof MovableSchema>;

/** Returns the id of the record that caused a posting, such as the invoice id in `invoice.issued/{id}`. */
const getCauseId = ({ cause }: PostingDoc): string => parseCause(cause).id;
const listCauseIds = ({ _id, paymentId, transferId }: ItemDoc): string[] =>
  [_id, paymentId ?? [], transferId ?? []].flat();

/**
 * Returns true for a posting about a card payment, a refund, a dispute or a marketplace job. Such a posting belongs to
 * the user, because only a logged-in user can pay by card or order a job.
 */
const isUserAction = ({ cause }: PostingDoc): boolean =>
  /^(?:payment|refund|dispute|job)\./.test(cause);

const listUserPostings = ({ postings, userId }: AccountContents): PostingDoc[] =>
  postings.filter(({ account }) => account === receivable(userId));

/**
 * Lists the invoices and items that can move to the user's new account, newest first. Only records that were posted
 * under the user's id are listed, because whatever was posted before the link certainly belongs to the original payer.
 */
export function listMovable(contents: AccountContents): MovableLine[] {
  const { account, allocations } = contents;
  const postingsByCauseId = new Map(
    listUserPostings(contents).map((posting) => [getCauseId(posting), posting]),
  );
  const invoices = contents.invoices.flatMap((invoice): MovableLine[] => {
    const {
      _id: id,
      kind,
      number,
      lines,
      buyer,
      subject,
      total: amount,
      currency,
    } = invoice;
    const posting = postingsByCauseId.get(id);
    if (kind !== "invoice" || !posting) return [];
    const guess = account.marks.includes(buildLookupKey(buyer.name, buyer.address))
      ? "if_named"
      : "by_default";
    const moves = subject.type === "invoice" ? guess : "always";
    const { day } = posting;
    return [
      { id, kind, day, text: `${number} ${lines[0]?.text}`, amount, currency, moves },
    ];
  });
  const movingInvoiceIds = new Set(
    invoices.flatMap(({ id, moves }) => (moves === "if_named" ? [] : id)),
  );
  const byItem = Map.groupBy(allocations, ({ itemId }) => itemId);
  // A payment belongs to the user if its whole amount went to the user's invoices. Those invoices must be older than
  // the payment, because a payment can't have been meant for an invoice that did not exist yet. Ids sort by creation
  // time.
  const paysOnlyUserInvoices = ({ _id, open }: ItemDoc): boolean =>
    open === 0 &&
    (byItem
      .get(_id)
      ?.every(({ target }) => movingInvoiceIds.has(target.id) && target.id < _id) ??
      false);
  const items = contents.items.flatMap((item): MovableLine[] => {
    const { _id: id, kind, day, note, iban, amount, currency } = item;
    if (!listCauseIds(item).some((causeId) => postingsByCauseId.has(causeId))) return [];
    const line = { id, kind, day, text: note ?? iban ?? "", amount, currency };
    if (item.paymentId !== null) return [{ ...line, moves: "always" }];
    if (item.takenBack > 0 || item.offsets) return [];
    return [{ ...line, moves: paysOnlyUserInvoices(item) ? "by_default" : "if_named" }];
  });
  return [...invoices, ...items].sort((a, b) => (a.day + a.id < b.day + b.id ? 1 : -1));
}

/**
 * Returns the invoices, items and postings that move to the user's new account.
 * @param moveIds the invoices and items that the manager has chosen. The default is the lines that move `by_default`.
 * @throws NotMovableError
 */
export function selectUserRecords(
  contents: AccountContents,
  moveIds?: readonly string[],
): MovedRecords {
  const movesById = new Map(listMovable(contents).map(({ id, moves }) => [id, moves]));
  if (moveIds?.some((id) => !movesById.has(id))) throw new NotMovableError();
  const isMoved = (id: string): boolean =>
    movesById.get(id) === "always" ||
    (moveIds?.includes(id) ?? movesById.get(id) === "by_default");
  const invoices = contents.invoices.filter(({ _id, corrects }) =>
    isMoved(corrects?.id ?? _id),
  );
  const items = contents.items.filter(({ _id, offsets, takenBack }) =>
    isMoved(offsets && takenBack === 0 ? offsets : _id),
  );

  const nonCardItems = items.filter(({ paymentId }) => paymentId === null);
  const itemIds = new Set(nonCardItems.flatMap(listCauseIds));
  const itemPostings = contents.postings.filter((posting) =>
    itemIds.has(getCauseId(posting)),
  );
  // Checks that the ledger postings that move to the new account add up to the payments and other items that move. The
  // check fails if only some parts of one bank transfer are selected, because all of that transfer's postings move
  // together.
  const amounts = [
    ...itemPostings.map(({ amount }) => amount),
    ...nonCardItems.map(toSignedAmount),
  ];
  if (amounts.reduce((sum, amount) => sum + amount, 0) !== 0) throw new NotMovableError();

  const invoiceIds = new Set(invoices.map(({ _id }) => _id));
  const invoicePostings = contents.postings.filter((posting) =>
    invoiceIds.has(getCauseId(posting)),
  );
  return {
    invoices,
    items,
    postings: [
      ...itemPostings,
      ...invoicePostings,
      ...listUserPostings(contents).filter(isUserAction),
    ],
  };
}
