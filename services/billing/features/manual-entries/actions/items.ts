import type { Tx } from "#backbone";
import { checkVersion, NotFoundError, newId } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { postEntry } from "../../../books/ledger/postings.ts";
import { AccountBook, type Debt } from "../../../books/payers/book.ts";
import { commitAccountBook } from "../../../books/payers/commit-book.ts";
import {
  AboveCreditError,
  OpeningExistsError,
  OpeningZeroError,
} from "../../../books/payers/errors.ts";
import {
  buildManualEntry,
  hideNote,
  newItem,
  viewItem,
} from "../../../books/payers/item.ts";
import { loadCredits, loadDebts } from "../../../books/payers/load.ts";
import { loadInvoiceDebts } from "../../../books/payers/provider-invoices.ts";
import {
  findAccount,
  findManagedAccount,
  items,
} from "../../../books/payers/repository.ts";
import {
  addWriteOff,
  findLowestDebt,
  loadDebtsAsOfDay,
} from "../../../books/payers/write-off.ts";
import { publishCorrection } from "../../../documents/basics/audit.ts";
import {
  CurrencyMissingError,
  NothingToPayError,
} from "../../../documents/invoices/errors.ts";
import {
  findManagedInvoice,
  findSettings,
  type ManagedChange,
} from "../../../documents/invoices/repository.ts";
import { checkDay } from "../../../documents/invoices/settings.ts";
import {
  checkNotDuplicate,
  getEntrySubject,
  recordManualItem,
  reverseManualItem,
} from "../record.ts";

export const listAccountItems = implement(
  "billing.listAccountItems",
  async ({ params, actor, store: { db } }) => {
    const { _id: accountId } = await findAccount(db, params.id, actor);
    return findPage(items(db), { accountId }, params, (item) =>
      viewItem(hideNote(item, actor)),
    );
  },
);

/**
 * Checks a request to record an item, such as a receipt or a write-off, on a payer account.
 * @returns an in-memory working copy of the account, the building's settings, and the fields that all manually recorded
 * items have
 * @throws NotFoundError, DayAheadError, CurrencyMissingError
 */
async function prepareItem(
  tx: Tx<"billing">,
  { actor, ifMatch }: Omit<ManagedChange, "id">,
  request: { id: string; day: string; note?: string; currency?: string },
) {
  const { id, day, note = null } = request;
  const account = await findManagedAccount(tx, { id, actor, ifMatch });
  const { buildingId } = account;
  const settings = await findSettings(tx, buildingId);
  checkDay(day, settings, tx.now);
  const currency = request.currency ?? settings.currency;
  if (currency === null) throw new CurrencyMissingError();
  const accountBook = new AccountBook(tx.now);
  accountBook.accounts.load([account]);
  const itemFields = { _id: newId(), buildingId, accountId: id, currency, day, note };
  return { book: accountBook, settings, itemFields: { ...itemFields, isManual: true } };
}

export const createAccountReceipt = implement(
  "billing.createAccountReceipt",
  ({ params, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const { way: paymentMethod, amount } = params;
      const { book: accountBook, itemFields } = await prepareItem(
        tx,
        { actor, ifMatch },
        params,
      );
      const item = newItem({ ...itemFields, way: paymentMethod, amount }, tx.now);
      await checkNotDuplicate(tx, accountBook, item, params);
      return viewItem(await recordManualItem(tx, accountBook, item));
    }),
);

export const createRepayment = implement(
  "billing.createRepayment",
  ({ params, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const { book: accountBook, itemFields } = await prepareItem(
        tx,
        { actor, ifMatch },
        params,
      );
      const { currency } = itemFields;
      await loadCredits(tx, accountBook, [params.id]);
      const credit = accountBook
        .listCredits()
        .reduce((sum, item) => sum + (item.currency === currency ? item.open : 0), 0);
      const { way: paymentMethod, amount = credit } = params;
      if (amount > credit || credit === 0)
        throw new AboveCreditError({ amount: credit, currency });
      const repayment = {
        kind: "repayment",
        side: "debt",
        way: paymentMethod,
        amount,
      } as const;
      const item = newItem({ ...itemFields, ...repayment }, tx.now);
      await checkNotDuplicate(tx, accountBook, item, params);
      return viewItem(await recordManualItem(tx, accountBook, item));
    }),
);

export const createOpeningBalance = implement(
  "billing.createOpeningBalance",
  ({ params, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const { id: accountId, amount } = params;
      const { book: accountBook, itemFields } = await prepareItem(
        tx,
        { actor, ifMatch },
        params,
      );
      if (amount === 0) throw new OpeningZeroError();
      const kind = "opening";
      if (await items(tx).findOne({ accountId, kind, takenBack: 0 }))
        throw new OpeningExistsError();
      const side = amount > 0 ? "debt" : "credit";
      const item = newItem(
        { ...itemFields, kind, side, amount: Math.abs(amount) },
        tx.now,
      );
      return viewItem(await recordManualItem(tx, accountBook, item));
    }),
);

export const createWriteOff = implement(
  "billing.createWriteOff",
  ({ params: { invoiceId, reason: note, amount, ...request }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const invoice = invoiceId
        ? await findManagedInvoice(tx, { id: invoiceId, actor, ifMatch: undefined })
        : undefined;
      const {
        book: accountBook,
        settings,
        itemFields,
      } = await prepareItem(
        tx,
        { actor, ifMatch },
        { ...(invoice && { currency: invoice.currency }), ...request, note },
      );
      const invoiceDebts = invoice && (await loadInvoiceDebts(tx, accountBook, invoice));
      if (invoiceDebts && invoiceDebts.accountId !== request.id)
        throw new NotFoundError("The invoice");
      await loadDebts(tx, accountBook, [request.id]);
      await loadCredits(tx, accountBook, [request.id]);
      const isSelected = ({ target, currency }: Debt): boolean =>
        currency === itemFields.currency &&
        (invoiceDebts?.debtIds.includes(target.id) ?? true);
      if (!accountBook.listOpenDebts().some(isSelected)) throw new NothingToPayError();
      const debts = await loadDebtsAsOfDay(
        tx,
        accountBook,
        itemFields,
        settings.house.timeZone,
      );
      const item = addWriteOff(
        accountBook,
        // For a single invoice, write off only what is open now, so that the payments made for it stay allocated to it.
        invoiceDebts
          ? debts.filter(isSelected).map(({ target }) => ({
              ...accountBook.getDebt(target.id),
              laterAllocations: [],
            }))
          : debts,
        { ...itemFields, amount },
        await findLowestDebt(tx, accountBook, itemFields),
      );
      await commitAccountBook(tx, accountBook);
      const account = accountBook.accounts.get(request.id);
      await postEntry(
        tx,
        buildManualEntry(item, account, "booked", getEntrySubject(invoice)),
      );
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
      return viewItem(await reverseManualItem(tx, item, reason));
    }),
);
