/** Decides what of an account is the login's own, and what is the payer's whom it was taken for. Pure. */

import type { Static } from "typebox";
import type { InvoiceDoc } from "../invoices/model.ts";
import { receivable } from "../ledger/accounts.ts";
import { parseCause } from "../ledger/cause.ts";
import type { PostingDoc } from "../ledger/postings.ts";
import { type AccountDoc, markOf } from "../payers/account.ts";
import { NotMovableError } from "../payers/errors.ts";
import { type AllocationDoc, type ItemDoc, signed } from "../payers/item.ts";
import type { MovableSchema } from "./contract.ts";

/** Everything on an account that was given to the login `userId`. */
export interface Contents {
  account: AccountDoc;
  userId: string;
  /** Issued ones, and their credit notes. */
  invoices: InvoiceDoc[];
  items: ItemDoc[];
  allocations: AllocationDoc[];
  postings: PostingDoc[];
}

export type Share = Pick<Contents, "invoices" | "items" | "postings">;
type Movable = Static<typeof MovableSchema>;

/** The document that a cause such as `invoice.issued/{id}` names. */
const causeId = ({ cause }: PostingDoc): string => parseCause(cause).id;
const causeIds = ({ _id, paymentId, transferId }: ItemDoc): string[] =>
  [_id, paymentId ?? [], transferId ?? []].flat();

/** Only the login itself can have booked, ordered, or paid by card. */
const isLoginsAct = ({ cause }: PostingDoc): boolean =>
  /^(?:payment|refund|dispute|job)\./.test(cause);

const postedToLogin = ({ postings, userId }: Contents): PostingDoc[] =>
  postings.filter(({ account }) => account === receivable(userId));

/** What was posted before the link, under the payer's own name in the ledger, is not in doubt. */
export function listMovable(contents: Contents): Movable[] {
  const { account, allocations } = contents;
  const posted = new Map(postedToLogin(contents).map((one) => [causeId(one), one]));
  const invoices = contents.invoices.flatMap((invoice): Movable[] => {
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
    const posting = posted.get(id);
    if (kind !== "invoice" || !posting) return [];
    const guess = account.marks.includes(markOf(buyer.name, buyer.address))
      ? "if_named"
      : "by_default";
    const moves = subject.type === "invoice" ? guess : "always";
    const day = posting.day ?? posting.at.toISOString().slice(0, 10);
    return [
      { id, kind, day, text: `${number} ${lines[0]?.text}`, amount, currency, moves },
    ];
  });
  const moving = new Set(
    invoices.flatMap(({ id, moves }) => (moves === "if_named" ? [] : id)),
  );
  const byItem = Map.groupBy(allocations, ({ itemId }) => itemId);
  // Credit that was there before an invoice was not meant for it. Ids sort by time.
  const isForLogin = ({ _id, open }: ItemDoc): boolean =>
    open === 0 &&
    (byItem.get(_id)?.every(({ target }) => moving.has(target.id) && target.id < _id) ??
      false);
  const items = contents.items.flatMap((item): Movable[] => {
    const { _id: id, kind, day, note, iban, amount, currency } = item;
    if (!causeIds(item).some((one) => posted.has(one))) return [];
    const about = { id, kind, day, text: note ?? iban ?? "", amount, currency };
    if (item.paymentId !== null) return [{ ...about, moves: "always" }];
    if (item.takenBack > 0 || item.offsets) return [];
    return [{ ...about, moves: isForLogin(item) ? "by_default" : "if_named" }];
  });
  return [...invoices, ...items].sort((a, b) => (a.day + a.id < b.day + b.id ? 1 : -1));
}

/** @param moveIds default: those that move `by_default` @throws NotMovableError */
export function findLoginsShare(contents: Contents, moveIds?: readonly string[]): Share {
  const movable = new Map(listMovable(contents).map(({ id, moves }) => [id, moves]));
  if (moveIds?.some((id) => !movable.has(id))) throw new NotMovableError();
  const isMoved = (id: string): boolean =>
    movable.get(id) === "always" ||
    (moveIds?.includes(id) ?? movable.get(id) === "by_default");
  const invoices = contents.invoices.filter(({ _id, corrects }) =>
    isMoved(corrects?.id ?? _id),
  );
  const items = contents.items.filter(({ _id, offsets, takenBack }) =>
    isMoved(offsets && takenBack === 0 ? offsets : _id),
  );

  const withoutCard = items.filter(({ paymentId }) => paymentId === null);
  const itemIds = new Set(withoutCard.flatMap(causeIds));
  const ofItems = contents.postings.filter((one) => itemIds.has(causeId(one)));
  // The parts of one transfer share a cause, so that their postings can only move together.
  const amounts = [...ofItems.map(({ amount }) => amount), ...withoutCard.map(signed)];
  if (amounts.reduce((sum, amount) => sum + amount, 0) !== 0) throw new NotMovableError();

  const invoiceIds = new Set(invoices.map(({ _id }) => _id));
  const ofInvoices = contents.postings.filter((one) => invoiceIds.has(causeId(one)));
  return {
    invoices,
    items,
    postings: [...ofItems, ...ofInvoices, ...postedToLogin(contents).filter(isLoginsAct)],
  };
}
