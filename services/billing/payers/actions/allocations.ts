import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { NothingToPayError } from "../../invoices/errors.ts";
import { payableOf } from "../../invoices/model.ts";
import { findManaged } from "../../invoices/repository.ts";
import { upToDate } from "../adopt.ts";
import { Book } from "../book.ts";
import { closeBook } from "../close.ts";
import { AboveCreditError } from "../errors.ts";
import { viewAllocation } from "../item.ts";
import { loadAllocations, loadCredits, loadDebts } from "../load.ts";
import { allocations, findAccount, findManagedAccount } from "../repository.ts";
import { viewAccount } from "../standing.ts";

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

type Change = Parameters<typeof findManaged>[1];

/** @throws NotFoundError, NotIssuedError, NothingToPayError */
async function loadInvoice(
  tx: Tx<"billing">,
  book: Book,
  accountId: string,
  asked: Change,
) {
  const stored = await findManaged(tx, asked);
  payableOf(stored);
  book.invoices.load(await upToDate(tx, [stored]));
  if (book.debt(asked.id).accountId !== accountId) throw new NotFoundError("The invoice");
}

export const allocateCredit = implement(
  "billing.allocateCredit",
  ({ params: { id, invoiceId, itemId, amount }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      await findManagedAccount(tx, { id, actor, ifMatch });
      const book = new Book(tx.now);
      if (invoiceId)
        await loadInvoice(tx, book, id, { id: invoiceId, actor, ifMatch: undefined });
      else await loadDebts(tx, book, [id]);
      const debts = book.debts();
      if (!debts[0]) throw new NothingToPayError();
      await loadCredits(tx, book, [id]);
      let used = 0;
      for (const { _id } of book.credits().filter(({ _id }) => _id === (itemId ?? _id)))
        for (const { target } of debts)
          used += book.allocate(
            _id,
            target.id,
            (amount ?? Number.MAX_SAFE_INTEGER) - used,
          );
      if (used < (amount ?? 1))
        throw new AboveCreditError({ amount: used, currency: debts[0].currency });
      await closeBook(tx, book);
      return { items: book.allocations.changed.map(viewAllocation) };
    }),
);

export const undoAllocation = implement(
  "billing.undoAllocation",
  ({ params: { id }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const found = await allocations(tx).findOne({ _id: id });
      if (!found) throw new NotFoundError("The allocation");
      const account = await findManagedAccount(tx, { id: found.accountId, actor }).catch(
        (error: unknown) => {
          throw error instanceof NotFoundError
            ? new NotFoundError("The allocation")
            : error;
        },
      );
      checkVersion(found, ifMatch);
      const book = new Book(tx.now);
      await loadAllocations(tx, book, [found.target.id]);
      book.undo(id);
      await closeBook(tx, book);
      return viewAccount(tx, account);
    }),
);
