import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { NothingToPayError } from "../../../documents/invoices/errors.ts";
import { getPayableAmount } from "../../../documents/invoices/model.ts";
import { findManagedInvoice } from "../../../documents/invoices/repository.ts";
import { viewAccount } from "../balances.ts";
import { AccountBook } from "../book.ts";
import { commitAccountBook } from "../commit-book.ts";
import { AboveCreditError } from "../errors.ts";
import { viewAllocation } from "../item.ts";
import { loadAllocations, loadCredits, loadDebts } from "../load.ts";
import { allocations, findAccount, findManagedAccount } from "../repository.ts";

export const listAllocations = implement(
  "billing.listAllocations",
  async ({ params, actor, store: { db } }) => {
    const { id: accountId, invoiceId, itemId } = params;
    await findAccount(db, accountId, actor);
    const filter = {
      accountId,
      ...(invoiceId && { "target.id": invoiceId }),
      ...(itemId && { itemId }),
    };
    return findPage(allocations(db), filter, params, viewAllocation);
  },
);

type InvoiceRequest = Parameters<typeof findManagedInvoice>[1];

/**
 * Loads an invoice into the in-memory `accountBook`, and checks that it is unpaid and belongs to the payer account.
 * @throws NotFoundError, NotIssuedError, NothingToPayError
 */
async function loadInvoice(
  tx: Tx<"billing">,
  accountBook: AccountBook,
  accountId: string,
  request: InvoiceRequest,
) {
  const invoice = await findManagedInvoice(tx, request);
  getPayableAmount(invoice);
  accountBook.invoices.load([invoice]);
  if (accountBook.getDebt(request.id).accountId !== accountId)
    throw new NotFoundError("The invoice");
}

export const allocateCredit = implement(
  "billing.allocateCredit",
  ({ params: { id, invoiceId, itemId, amount }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      await findManagedAccount(tx, { id, actor, ifMatch });
      const accountBook = new AccountBook(tx.now);
      if (invoiceId)
        await loadInvoice(tx, accountBook, id, {
          id: invoiceId,
          actor,
          ifMatch: undefined,
        });
      else await loadDebts(tx, accountBook, [id]);
      const debts = accountBook.listOpenDebts();
      if (!debts[0]) throw new NothingToPayError();
      await loadCredits(tx, accountBook, [id]);
      let allocatedAmount = 0;
      for (const { _id } of accountBook
        .listCredits()
        .filter(({ _id }) => _id === (itemId ?? _id)))
        for (const { target } of debts)
          allocatedAmount += accountBook.allocate(
            _id,
            target.id,
            (amount ?? Number.MAX_SAFE_INTEGER) - allocatedAmount,
          );
      if (allocatedAmount < (amount ?? 1))
        throw new AboveCreditError({
          amount: allocatedAmount,
          currency: debts[0].currency,
        });
      await commitAccountBook(tx, accountBook);
      return { items: accountBook.allocations.changed.map(viewAllocation) };
    }),
);

export const undoAllocation = implement(
  "billing.undoAllocation",
  ({ params: { id }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const allocation = await allocations(tx).findOne({ _id: id });
      if (!allocation) throw new NotFoundError("The allocation");
      const account = await findManagedAccount(tx, {
        id: allocation.accountId,
        actor,
      }).catch((error: unknown) => {
        throw error instanceof NotFoundError
          ? new NotFoundError("The allocation")
          : error;
      });
      checkVersion(allocation, ifMatch);
      const accountBook = new AccountBook(tx.now);
      await loadAllocations(tx, accountBook, [allocation.target.id]);
      accountBook.undo(id);
      await commitAccountBook(tx, accountBook);
      return viewAccount(tx, account);
    }),
);
