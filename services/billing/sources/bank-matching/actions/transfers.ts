import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import type { PayloadOf } from "#shared/contract";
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
import { findRecordedCredit, type TransferPart } from "../matching.ts";
import {
  filterNearbyPayments,
  isSameRecordedMoney,
  loadRecordedPayments,
} from "../recorded-payments.ts";
import { couldReverse } from "../returns.ts";
import { loadSuggestions } from "../suggest.ts";
import { TransferBooker } from "../transfer-booker.ts";

export const listTransfers = implement(
  "billing.listTransfers",
  async ({ params, actor, store }) => {
    checkManages(actor, params.id);
    const filter = { buildingId: params.id, ...buildTransferFilter(params) };
    return findPage(transfers(store.db), filter, params, viewTransfer);
  },
);

/**
 * Loads a transfer that the actor wants to decide about, and checks the actor's permission and the transfer's version.
 * @throws NotFoundError, VersionMismatchError
 * @throws TransferSettledError if the transfer is a payout from the payment provider
 */
async function loadManagedTransfer(
  tx: Tx<"billing">,
  { id, actor, ifMatch }: ManagedChange,
): Promise<TransferDoc> {
  const transfer = await transfers(tx).findOne({ _id: id });
  if (!transfer || !isManagerOf(actor, transfer.buildingId))
    throw new NotFoundError("The transfer");
  checkVersion(transfer, ifMatch);
  if (transfer.payoutId) throw new TransferSettledError(transfer.status);
  return transfer;
}

type Decision = PayloadOf<"transfer.decided">["decision"];

function publishDecision(
  tx: Tx<"billing">,
  transfer: TransferDoc,
  decision: Decision,
): void {
  const { _id: transferId, buildingId, day, amount, currency } = transfer;
  tx.publish("transfer.decided", {
    buildingId,
    transferId,
    day,
    amount,
    currency,
    decision,
  });
}

/**
 * Executes a manager's decision about a transfer that is not matched yet, saves the result and publishes
 * `transfer.decided`.
 * @throws NotFoundError, VersionMismatchError, TransferSettledError
 */
async function applyDecision(
  tx: Tx<"billing">,
  decision: Decision,
  request: ManagedChange,
  execute: (booker: TransferBooker, transfer: TransferDoc) => Promise<void>,
) {
  const transfer = await loadManagedTransfer(tx, request);
  if (!["open", "ignored", "outgoing"].includes(transfer.status))
    throw new TransferSettledError(transfer.status);
  const booker = new TransferBooker(tx);
  booker.transfers.load([transfer]);
  await execute(booker, transfer);
  await booker.save();
  publishDecision(tx, transfer, decision);
  return viewTransfer(booker.transfers.get(request.id));
}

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
        const recordedPayments = await loadRecordedPayments(
          tx,
          accountBook,
          settings,
          [transfer],
          [accountId],
        );
        const duplicate = findRecordedCredit(
          transfer,
          parts,
          [accountBook.getDebt(invoiceId)],
          recordedPayments,
        );
        if (typeof duplicate === "object")
          await booker.confirm(id, [duplicate.samePayment]);
        else booker.assign(id, parts);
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
        booker.assign(id, parts);
      }),
    ),
);

export const confirmTransfer = implement(
  "billing.confirmTransfer",
  ({ params: { id, recordedIds }, actor, ifMatch, store }) =>
    store.inTransaction((tx) =>
      applyDecision(tx, "confirm", { id, actor, ifMatch }, async (booker, transfer) => {
        const settings = await findSettings(tx, transfer.buildingId);
        const nearbyPayments = filterNearbyPayments(
          transfer,
          await loadRecordedPayments(tx, booker.accountBook, settings, [transfer]),
        );
        const chosenPayments = nearbyPayments.filter((payment) =>
          recordedIds.includes(payment.id),
        );
        const hasOverlap = chosenPayments.some((a) =>
          chosenPayments.some((b) => a !== b && isSameRecordedMoney(a.id, b.id)),
        );
        if (chosenPayments.length < new Set(recordedIds).size || hasOverlap)
          throw new NotFoundError("The recorded payment");
        if (
          chosenPayments.reduce((sum, { amount }) => sum + amount, 0) !== transfer.amount
        )
          throw new TransferAmountError("the recorded payments add up to another amount");
        await booker.confirm(id, chosenPayments);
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
        await booker.bookReturn(id, creditId);
      }),
    ),
);

export const bookTransferAsCash = implement(
  "billing.bookTransferAsCash",
  ({ params: { id }, actor, ifMatch, store }) =>
    store.inTransaction((tx) =>
      applyDecision(tx, "cash", { id, actor, ifMatch }, async (booker) =>
        booker.bookAsCash(id),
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
      const transfer = await TransferBooker.undoAndSave(tx, id);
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
      if (!transfer.doubt) return viewTransfer(transfer);
      return viewTransfer(await save(tx, transfers, transfer, { doubt: null }));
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
