import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { type Actor, isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { NotIssuedError } from "../../invoicing/errors.ts";
import type { InvoiceDoc } from "../../invoicing/model.ts";
import { checkManages, findManaged, INVOICES } from "../../invoicing/repository.ts";
import { saveSettled } from "../../invoicing/save-settled.ts";
import { postEntry } from "../../ledger.ts";
import { entryOfDecision, released, saveTransfers, settled } from "../book.ts";
import { TransferOpenError, TransferSettledError } from "../errors.ts";
import { type TransferDoc, viewTransfer } from "../model.ts";
import { TRANSFERS, transfers } from "../repository.ts";
import { transferStates } from "../states.ts";

export const listTransfers = implement(
  "billing.listTransfers",
  async ({ params, actor, store }) => {
    const { id: buildingId, status } = params;
    checkManages(actor, buildingId);
    return findPage(
      transfers(store.db),
      { buildingId, ...(status !== undefined && { status }) },
      params,
      viewTransfer,
    );
  },
);

interface Asked {
  id: string;
  actor: Actor;
  ifMatch: number | undefined;
}

/** @throws NotFoundError, VersionMismatchError, TransferSettledError for a payout of the payment provider */
async function findTransfer(
  tx: Tx<"billing">,
  { id, actor, ifMatch }: Asked,
): Promise<TransferDoc> {
  const transfer = await tx.collection<TransferDoc>(TRANSFERS).findOne({ _id: id });
  if (!transfer || !isManagerOf(actor, transfer.buildingId))
    throw new NotFoundError("The transfer");
  checkVersion(transfer, ifMatch);
  if (transfer.payoutId) throw new TransferSettledError(transfer.status);
  return transfer;
}

/** @throws NotFoundError, VersionMismatchError, TransferSettledError */
async function undecided(
  tx: Tx<"billing">,
  { to, ...asked }: Asked & { to: "matched" | "ignored" },
): Promise<TransferDoc> {
  const transfer = await findTransfer(tx, asked);
  if (transfer.status === "new" || !transferStates.steps[transfer.status].includes(to))
    throw new TransferSettledError(transfer.status);
  return transfer;
}

export const matchTransfer = implement(
  "billing.matchTransfer",
  async ({ params, actor, ifMatch, store }) => {
    const { id, invoiceId } = params;
    return store.inTransaction(async (tx) => {
      const transfer = await undecided(tx, { id, actor, ifMatch, to: "matched" });
      const invoice = await findManaged(tx, { id: invoiceId, actor, ifMatch: undefined });
      if (invoice.buildingId !== transfer.buildingId)
        throw new NotFoundError("The invoice");
      if (invoice.number === null || invoice.kind === "credit_note")
        throw new NotIssuedError();
      const after = settled(transfer, invoice, tx.now);
      await saveTransfers(tx, after.transfer);
      await saveSettled(tx, after.invoice);
      await postEntry(tx, entryOfDecision(after.transfer, invoice));
      return viewTransfer(after.transfer);
    });
  },
);

export const ignoreTransfer = implement(
  "billing.ignoreTransfer",
  async ({ params: { id }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const transfer = await undecided(tx, { id, actor, ifMatch, to: "ignored" });
      const after: TransferDoc = {
        ...transfer,
        status: "ignored",
        version: transfer.version + 1,
        updatedAt: tx.now,
      };
      await saveTransfers(tx, after);
      return viewTransfer(after);
    }),
);

export const releaseTransfer = implement(
  "billing.releaseTransfer",
  async ({ params: { id }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const transfer = await findTransfer(tx, { id, actor, ifMatch });
      const { status, invoiceId } = transfer;
      if (status === "new" || status === "open") throw new TransferOpenError();
      const invoices = tx.collection<InvoiceDoc>(INVOICES);
      const paid = invoiceId === null ? null : await invoices.findOne({ _id: invoiceId });
      const after = released(transfer, paid, tx.now);
      await saveTransfers(tx, after.transfer);
      if (after.invoice) {
        await saveSettled(tx, after.invoice);
        await postEntry(tx, entryOfDecision(after.transfer, after.invoice));
      }
      return viewTransfer(after.transfer);
    }),
);
