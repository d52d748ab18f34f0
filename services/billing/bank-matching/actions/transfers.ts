import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import type { PayloadOf } from "#shared/contract";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { save } from "#shared/mongo/save";
import {
  BookedElsewhereError,
  OtherCurrencyError,
  TransferAmountError,
  TransferOpenError,
  TransferSettledError,
} from "../../bank-files/errors.ts";
import { type TransferDoc, viewTransfer } from "../../bank-files/model.ts";
import { filterTransfers, transfers } from "../../bank-files/repository.ts";
import { loadRest } from "../../bank-files/shared-account.ts";
import { NothingToPayError, NotIssuedError } from "../../invoices/errors.ts";
import {
  checkManages,
  findManaged,
  findSettings,
  type ManagedChange,
} from "../../invoices/repository.ts";
import { upToDate } from "../../payers/adopt.ts";
import { loadAccounts } from "../../payers/load.ts";
import { Desk } from "../desk.ts";
import { expectedFor, nearTo, overlaps } from "../expected.ts";
import { type Part, twinOfCredit } from "../matching.ts";
import { canReturn } from "../returns.ts";
import { suggestionsFor } from "../suggest.ts";

export const listTransfers = implement(
  "billing.listTransfers",
  async ({ params, actor, store }) => {
    checkManages(actor, params.id);
    const filter = { buildingId: params.id, ...filterTransfers(params) };
    return findPage(transfers(store.db), filter, params, viewTransfer);
  },
);

/** @throws NotFoundError, VersionMismatchError, TransferSettledError for a payout of the payment provider */
async function findTransfer(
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

/** Decides a transfer that is no payer's yet. @throws NotFoundError, VersionMismatchError, TransferSettledError */
async function decide(
  tx: Tx<"billing">,
  decision: Decision,
  asked: ManagedChange,
  carryOut: (desk: Desk, transfer: TransferDoc) => Promise<void>,
) {
  const transfer = await findTransfer(tx, asked);
  if (!["open", "ignored", "outgoing"].includes(transfer.status))
    throw new TransferSettledError(transfer.status);
  const desk = new Desk(tx);
  desk.transfers.load([transfer]);
  await carryOut(desk, transfer);
  await desk.close();
  publishDecision(tx, transfer, decision);
  return viewTransfer(desk.transfers.get(asked.id));
}

/** @returns the invoice's account @throws NotFoundError, NotIssuedError, NothingToPayError, OtherCurrencyError */
async function loadInvoice(
  tx: Tx<"billing">,
  { book }: Desk,
  transfer: TransferDoc,
  { id, actor }: Omit<ManagedChange, "ifMatch">,
): Promise<string> {
  const stored = await findManaged(tx, { id, actor, ifMatch: undefined });
  if (stored.buildingId !== transfer.buildingId) throw new NotFoundError("The invoice");
  if (stored.number === null || stored.kind === "credit_note") throw new NotIssuedError();
  if (transfer.currency !== stored.currency)
    throw new OtherCurrencyError(transfer.currency, stored.currency);
  if (transfer.amount < 0) throw new TransferAmountError("a debit pays no invoice");
  book.invoices.load(await upToDate(tx, [stored]));
  const { accountId } = book.debt(id);
  if (!accountId) throw new NothingToPayError();
  return accountId;
}

export const matchTransfer = implement(
  "billing.matchTransfer",
  ({ params: { id, invoiceId }, actor, ifMatch, store }) =>
    store.inTransaction((tx) =>
      decide(tx, "match", { id, actor, ifMatch }, async (desk, transfer) => {
        const { book } = desk;
        const accountId = await loadInvoice(tx, desk, transfer, { id: invoiceId, actor });
        await loadAccounts(tx, book, [accountId]);
        const amount = await loadRest(tx, transfer);
        const parts = [{ accountId, amount, invoiceIds: [invoiceId] }];
        const settings = await findSettings(tx, transfer.buildingId);
        const expected = await expectedFor(tx, book, settings, [transfer], [accountId]);
        const twin = twinOfCredit(transfer, parts, [book.debt(invoiceId)], expected);
        if (typeof twin === "object") await desk.confirm(id, [twin.same]);
        else desk.assign(id, parts);
      }),
    ),
);

/** Loads the part's invoices. @throws NotFoundError, and as `loadInvoice` */
async function checkPart(
  tx: Tx<"billing">,
  desk: Desk,
  transfer: TransferDoc,
  { accountId, invoiceIds, actor }: Part & Pick<ManagedChange, "actor">,
): Promise<void> {
  if (desk.book.accounts.find(accountId)?.buildingId !== transfer.buildingId)
    throw new NotFoundError("The account");
  for (const id of invoiceIds)
    if ((await loadInvoice(tx, desk, transfer, { id, actor })) !== accountId)
      throw new NotFoundError("The invoice");
}

export const assignTransfer = implement(
  "billing.assignTransfer",
  ({ params: { id, parts: asked }, actor, ifMatch, store }) =>
    store.inTransaction((tx) =>
      decide(tx, "assign", { id, actor, ifMatch }, async (desk, transfer) => {
        const whole = await loadRest(tx, transfer);
        const parts: Part[] = asked.map((part) => ({
          amount: whole,
          invoiceIds: [],
          ...part,
        }));
        if (parts.reduce((sum, { amount }) => sum + amount, 0) > whole)
          throw new TransferAmountError("the parts add up to more than the transfer");
        await loadAccounts(
          tx,
          desk.book,
          parts.map(({ accountId }) => accountId),
        );
        for (const part of parts) await checkPart(tx, desk, transfer, { ...part, actor });
        desk.assign(id, parts);
      }),
    ),
);

export const confirmTransfer = implement(
  "billing.confirmTransfer",
  ({ params: { id, recordedIds }, actor, ifMatch, store }) =>
    store.inTransaction((tx) =>
      decide(tx, "confirm", { id, actor, ifMatch }, async (desk, transfer) => {
        const settings = await findSettings(tx, transfer.buildingId);
        const near = nearTo(
          transfer,
          await expectedFor(tx, desk.book, settings, [transfer]),
        );
        const chosen = near.filter((one) => recordedIds.includes(one.id));
        const isTwice = chosen.some((a) =>
          chosen.some((b) => a !== b && overlaps(a.id, b.id)),
        );
        if (chosen.length < new Set(recordedIds).size || isTwice)
          throw new NotFoundError("The recorded payment");
        if (chosen.reduce((sum, { amount }) => sum + amount, 0) !== transfer.amount)
          throw new TransferAmountError("the recorded payments add up to another amount");
        await desk.confirm(id, chosen);
      }),
    ),
);

export const returnTransfer = implement(
  "billing.returnTransfer",
  ({ params: { id, creditId }, actor, ifMatch, store }) =>
    store.inTransaction((tx) =>
      decide(tx, "return", { id, actor, ifMatch }, async (desk, debit) => {
        const credit = await findTransfer(tx, {
          id: creditId,
          actor,
          ifMatch: undefined,
        });
        if (!canReturn(debit, credit))
          throw new TransferAmountError(
            "a debit takes back a credit that was not taken back yet, with at most the bank's fee on top",
          );
        desk.transfers.load([credit]);
        await desk.takeBack(id, creditId);
      }),
    ),
);

export const bookTransferAsCash = implement(
  "billing.bookTransferAsCash",
  ({ params: { id }, actor, ifMatch, store }) =>
    store.inTransaction((tx) =>
      decide(tx, "cash", { id, actor, ifMatch }, async (desk) => desk.moveCash(id)),
    ),
);

export const ignoreTransfer = implement(
  "billing.ignoreTransfer",
  ({ params: { id }, actor, ifMatch, store }) =>
    store.inTransaction((tx) =>
      decide(tx, "ignore", { id, actor, ifMatch }, async (desk, { status, held }) => {
        // Another building may have booked it while it was on the screen.
        if (status !== "open" && held !== "elsewhere")
          throw new TransferSettledError(status);
        desk.ignore(id);
      }),
    ),
);

export const releaseTransfer = implement(
  "billing.releaseTransfer",
  ({ params: { id }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const { status } = await findTransfer(tx, { id, actor, ifMatch });
      if (status === "new" || status === "open") throw new TransferOpenError();
      const transfer = await Desk.release(tx, id);
      publishDecision(tx, transfer, "release");
      return viewTransfer(transfer);
    }),
);

export const keepTransfer = implement(
  "billing.keepTransfer",
  ({ params: { id }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const transfer = await findTransfer(tx, { id, actor, ifMatch });
      // Money that two buildings have booked is wrong in one of them.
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
      suggestionsFor(tx, await findTransfer(tx, { id, actor, ifMatch: undefined })),
    ),
);
