import type { Tx } from "#backbone";
import { checkVersion, NotFoundError, newId } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { publishCorrection } from "../../basics/audit.ts";
import { CurrencyMissingError, NothingToPayError } from "../../invoices/errors.ts";
import {
  findManaged,
  findSettings,
  type ManagedChange,
} from "../../invoices/repository.ts";
import { checkDay } from "../../invoices/settings.ts";
import { postEntry } from "../../ledger/postings.ts";
import { Book, type Debt } from "../../payers/book.ts";
import { closeBook } from "../../payers/close.ts";
import {
  AboveCreditError,
  OpeningExistsError,
  OpeningZeroError,
} from "../../payers/errors.ts";
import { entryOfManual, hideNote, newItem, viewItem } from "../../payers/item.ts";
import { loadCredits, loadDebts } from "../../payers/load.ts";
import { findAccount, findManagedAccount, items } from "../../payers/repository.ts";
import { debtsOf } from "../../payers/sales.ts";
import { addWriteOff, findLowestDebt, loadDebtsOn } from "../../payers/write-off.ts";
import { bookManual, checkIsNew, reverseManual, subjectOf } from "../record.ts";

export const listAccountItems = implement(
  "billing.listAccountItems",
  async ({ params, actor, store: { db } }) => {
    const { _id: accountId } = await findAccount(db, params.id, actor);
    return findPage(items(db), { accountId }, params, (item) =>
      viewItem(hideNote(item, actor)),
    );
  },
);

/** @returns a book with the account, and what every recorded item has @throws NotFoundError, DayAheadError, CurrencyMissingError */
async function begin(
  tx: Tx<"billing">,
  { actor, ifMatch }: Omit<ManagedChange, "id">,
  asked: { id: string; day: string; note?: string; currency?: string },
) {
  const { id, day, note = null } = asked;
  const account = await findManagedAccount(tx, { id, actor, ifMatch });
  const { buildingId } = account;
  const settings = await findSettings(tx, buildingId);
  checkDay(day, settings, tx.now);
  const currency = asked.currency ?? settings.currency;
  if (currency === null) throw new CurrencyMissingError();
  const book = new Book(tx.now);
  book.accounts.load([account]);
  const about = { _id: newId(), buildingId, accountId: id, currency, day, note };
  return { book, settings, about: { ...about, isManual: true } };
}

export const createAccountReceipt = implement(
  "billing.createAccountReceipt",
  ({ params, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const { way, amount } = params;
      const { book, about } = await begin(tx, { actor, ifMatch }, params);
      const item = newItem({ ...about, way, amount }, tx.now);
      await checkIsNew(tx, book, item, params);
      return viewItem(await bookManual(tx, book, item));
    }),
);

export const createRepayment = implement(
  "billing.createRepayment",
  ({ params, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const { book, about } = await begin(tx, { actor, ifMatch }, params);
      const { currency } = about;
      await loadCredits(tx, book, [params.id]);
      const credit = book
        .credits()
        .reduce((sum, one) => sum + (one.currency === currency ? one.open : 0), 0);
      const { way, amount = credit } = params;
      if (amount > credit || credit === 0)
        throw new AboveCreditError({ amount: credit, currency });
      const repayment = { kind: "repayment", side: "debt", way, amount } as const;
      const item = newItem({ ...about, ...repayment }, tx.now);
      await checkIsNew(tx, book, item, params);
      return viewItem(await bookManual(tx, book, item));
    }),
);

export const createOpeningBalance = implement(
  "billing.createOpeningBalance",
  ({ params, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const { id: accountId, amount } = params;
      const { book, about } = await begin(tx, { actor, ifMatch }, params);
      if (amount === 0) throw new OpeningZeroError();
      const kind = "opening";
      if (await items(tx).findOne({ accountId, kind, takenBack: 0 }))
        throw new OpeningExistsError();
      const side = amount > 0 ? "debt" : "credit";
      const item = newItem({ ...about, kind, side, amount: Math.abs(amount) }, tx.now);
      return viewItem(await bookManual(tx, book, item));
    }),
);

export const createWriteOff = implement(
  "billing.createWriteOff",
  ({ params: { invoiceId, reason: note, amount, ...asked }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const invoice = invoiceId
        ? await findManaged(tx, { id: invoiceId, actor, ifMatch: undefined })
        : undefined;
      const { book, settings, about } = await begin(
        tx,
        { actor, ifMatch },
        { ...(invoice && { currency: invoice.currency }), ...asked, note },
      );
      const named = invoice && (await debtsOf(tx, book, invoice));
      if (named && named.accountId !== asked.id) throw new NotFoundError("The invoice");
      await loadDebts(tx, book, [asked.id]);
      await loadCredits(tx, book, [asked.id]);
      const isNamed = ({ target, currency }: Debt): boolean =>
        currency === about.currency && (named?.debtIds.includes(target.id) ?? true);
      if (!book.debts().some(isNamed)) throw new NothingToPayError();
      const debts = await loadDebtsOn(tx, book, about, settings.house.timeZone);
      const item = addWriteOff(
        book,
        // What was paid of a named invoice stays paid.
        named
          ? debts
              .filter(isNamed)
              .map(({ target }) => ({ ...book.debt(target.id), later: [] }))
          : debts,
        { ...about, amount },
        await findLowestDebt(tx, book, about),
      );
      await closeBook(tx, book);
      const account = book.accounts.get(asked.id);
      await postEntry(tx, entryOfManual(item, account, "booked", subjectOf(invoice)));
      const { currency, day } = item;
      publishCorrection(tx, "debt_written_off", item, {
        amount: item.amount,
        currency,
        day,
      });
      return viewItem(item);
    }),
);

export const reverseAccountItem = implement(
  "billing.reverseAccountItem",
  ({ params: { id, reason }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const item = await items(tx).findOne({ _id: id });
      if (!item || !isManagerOf(actor, item.buildingId))
        throw new NotFoundError("The item");
      checkVersion(item, ifMatch);
      return viewItem(await reverseManual(tx, item, reason));
    }),
);
