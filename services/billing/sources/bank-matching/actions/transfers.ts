import type { Tx } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { save } from "#shared/mongo/save";
import { loadAccounts } from "../../../books/payers/load.ts";
import {
  BookedElsewhereError,
  OtherCurrencyError,
  TransferAmountError,
  TransferOpenError,
  TransferSettledError,
} from "../../../documents/bank-files/errors.ts";
import { type TransferDoc, viewTransfer } from "../../../documents/bank-files/model.ts";
import {
  buildTransferFilter,
  transfers,
} from "../../../documents/bank-files/repository.ts";
import { loadAvailableAmount } from "../../../documents/bank-files/shared-account.ts";
import { NothingToPayError, NotIssuedError } from "../../../documents/invoices/errors.ts";
import {
  checkManages,
  findManagedInvoice,
  findSettings,
  type ManagedChange,
} from "../../../documents/invoices/repository.ts";
import { findRecord } from "../compare.ts";
import { applyDecision, loadManagedTransfer, publishDecision } from "../decide.ts";
import { assign, bookAsCash, bookReturn, confirm } from "../decisions.ts";
import type { TransferPart } from "../matching.ts";
import { loadOutstandingRecords } from "../outstanding.ts";
import { couldReverse } from "../returns.ts";
import { loadSuggestions } from "../suggest.ts";
import type { TransferBooker } from "../transfer-booker.ts";
import { undoAndSave } from "../undo.ts";

export const listTransfers = implement(
  "billing.listTransfers",
  async ({ params, actor, store }) => {
    checkManages(actor, params.id);
    const filter = { buildingId: params.id, ...buildTransferFilter(params) };
    return findPage(transfers(store.db), filter, params, viewTransfer);
  },
);

/**
 * Checks that the transfer can pay the invoice, and loads the invoice into the account book, which is the in-memory
 * copy of the payer accounts.
 * @returns the id of the invoice's payer account
 * @throws NotFoundError, NotIssuedError, NothingToPayError, OtherCurrencyError, TransferAmountError
 */
async function loadPayableInvoice(
  tx: Tx<"billing">,
  { accountBook }: TransferBooker,
  transfer: TransferDoc,
  { id, actor }: Omit<ManagedChange, "ifMatch">,
): Promise<string> {
  const invoice = await findManagedInvoice(tx, { id, actor, ifMatch: undefined });
  if (invoice.buildingId !== transfer.buildingId) throw new NotFoundError("The invoice");
  if (invoice.number === null || invoice.kind === "credit_note")
    throw new NotIssuedError();
  if (transfer.currency !== invoice.currency)
    throw new OtherCurrencyError(transfer.currency, invoice.currency);
  if (transfer.amount < 0) throw new TransferAmountError("a debit pays no invoice");
  accountBook.invoices.load([invoice]);
  const { accountId } = accountBook.getDebt(id);
  if (!accountId) throw new NothingToPayError();
  return accountId;
}

export const matchTransfer = implement(
  "billing.matchTransfer",
  ({ params: { id, invoiceId }, actor, ifMatch, store }) =>
    store.inTransaction((tx) =>
      applyDecision(tx, "match", { id, actor, ifMatch }, async (booker, transfer) => {
        const { accountBook } = booker;
        const accountId = await loadPayableInvoice(tx, booker, transfer, {
          id: invoiceId,
          actor,
        });
        await loadAccounts(tx, accountBook, [accountId]);
        const amount = await loadAvailableAmount(tx, transfer);
        const parts = [{ accountId, amount, invoiceIds: [invoiceId] }];
        const settings = await findSettings(tx, transfer.buildingId);
        const record = findRecord(transfer, await loadOutstandingRecords(tx, settings), {
          accountIds: [accountId],
          namedInvoices: [accountBook.getDebt(invoiceId)],
        });
        if (typeof record === "object") await confirm(booker, id, [record]);
        else assign(booker, id, parts);
      }),
    ),
);

/**
 * Checks one part of a divided transfer, and loads the part's invoices. Its payer account must be in the transfer's
 * building, and its invoices must belong to that account.
 * @throws NotFoundError, or an error of `loadPayableInvoice`
 */
async function checkPart(
  tx: Tx<"billing">,
  booker: TransferBooker,
  transfer: TransferDoc,
  { accountId, invoiceIds, actor }: TransferPart & Pick<ManagedChange, "actor">,
): Promise<void> {
  if (booker.accountBook.accounts.find(accountId)?.buildingId !== transfer.buildingId)
    throw new NotFoundError("The account");
  for (const id of invoiceIds)
    if ((await loadPayableInvoice(tx, booker, transfer, { id, actor })) !== accountId)
      throw new NotFoundError("The invoice");
}

export const assignTransfer = implement(
  "billing.assignTransfer",
  ({ params: { id, parts: requestedParts }, actor, ifMatch, store }) =>
    store.inTransaction((tx) =>
      applyDecision(tx, "assign", { id, actor, ifMatch }, async (booker, transfer) => {
        const availableAmount = await loadAvailableAmount(tx, transfer);
        const parts: TransferPart[] = requestedParts.map((part) => ({
          amount: availableAmount,
          invoiceIds: [],
          ...part,
        }));
        if (parts.reduce((sum, { amount }) => sum + amount, 0) > availableAmount)
          throw new TransferAmountError("the parts add up to more than the transfer");
        await loadAccounts(
          tx,
          booker.accountBook,
          parts.map(({ accountId }) => accountId),
        );
        for (const part of parts)
          await checkPart(tx, booker, transfer, { ...part, actor });
        assign(booker, id, parts);
      }),
    ),
);

export const returnTransfer = implement(
  "billing.returnTransfer",
  ({ params: { id, creditId }, actor, ifMatch, store }) =>
    store.inTransaction((tx) =>
      applyDecision(tx, "return", { id, actor, ifMatch }, async (booker, debit) => {
        const credit = await loadManagedTransfer(tx, {
          id: creditId,
          actor,
          ifMatch: undefined,
        });
        if (!couldReverse(debit, credit))
          throw new TransferAmountError(
            "a debit takes back a credit that was not taken back yet, with at most the bank's fee on top",
          );
        booker.transfers.load([credit]);
        await bookReturn(booker, id, creditId);
      }),
    ),
);

export const bookTransferAsCash = implement(
  "billing.bookTransferAsCash",
  ({ params: { id }, actor, ifMatch, store }) =>
    store.inTransaction((tx) =>
      applyDecision(tx, "cash", { id, actor, ifMatch }, async (booker) =>
        bookAsCash(booker, id),
      ),
    ),
);

export const ignoreTransfer = implement(
  "billing.ignoreTransfer",
  ({ params: { id }, actor, ifMatch, store }) =>
    store.inTransaction((tx) =>
      applyDecision(
        tx,
        "ignore",
        { id, actor, ifMatch },
        async (booker, { status, held }) => {
          // Only an open transfer can be ignored, except one that seems to belong to another building with the same
          // bank account (`held` is "elsewhere"). That building may have booked it, and so changed its status, just
          // before this request.
          if (status !== "open" && held !== "elsewhere")
            throw new TransferSettledError(status);
          booker.ignore(id);
        },
      ),
    ),
);

export const releaseTransfer = implement(
  "billing.releaseTransfer",
  ({ params: { id }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const { status } = await loadManagedTransfer(tx, { id, actor, ifMatch });
      if (status === "new" || status === "open") throw new TransferOpenError();
      const transfer = await undoAndSave(tx, id);
      publishDecision(tx, transfer, "release");
      return viewTransfer(transfer);
    }),
);

export const keepTransfer = implement(
  "billing.keepTransfer",
  ({ params: { id }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const transfer = await loadManagedTransfer(tx, { id, actor, ifMatch });
      // Refuse to dismiss the warning (`doubt`) if two buildings have booked the same transfer, because one of them
      // must undo its booking.
      if (transfer.doubt?.reason === "booked_twice")
        throw new BookedElsewhereError(transfer.doubt.buildingName);
      const changes = transfer.doubt ? { doubt: null } : { isSeparate: true };
      return viewTransfer(await save(tx, transfers, transfer, changes));
    }),
);

export const suggestForTransfer = implement(
  "billing.suggestForTransfer",
  ({ params: { id }, actor, store }) =>
    store.inTransaction(async (tx) =>
      loadSuggestions(
        tx,
        await loadManagedTransfer(tx, { id, actor, ifMatch: undefined }),
      ),
    ),
);
