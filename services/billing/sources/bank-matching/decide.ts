/** The steps that all of a manager's decisions about a bank transfer have in common. */
import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import type { PayloadOf } from "#shared/contract";
import { TransferSettledError } from "../../documents/bank-files/errors.ts";
import {
  isQuestioned,
  type TransferDoc,
  viewTransfer,
} from "../../documents/bank-files/model.ts";
import { transfers } from "../../documents/bank-files/repository.ts";
import {
  getBookedAmount,
  loadBuildingsWithSameIban,
  loadCopies,
} from "../../documents/bank-files/shared-account.ts";
import { findSettings, type ManagedChange } from "../../documents/invoices/repository.ts";
import type { BillDoc } from "../job-bills/model.ts";
import { reopenManually } from "../job-bills/settle.ts";
import {
  type BillPayment,
  buildCandidateFilter,
  settleManually,
} from "../job-bills/settle-manually.ts";
import { loadUnusedAmounts } from "../job-bills/unused-debits.ts";
import { offsetEarlyRecords } from "./bank-account.ts";
import { buildMatchJob } from "./match-job.ts";
import { saveDecisions } from "./save-decisions.ts";
import { TransferBooker } from "./transfer-booker.ts";

/**
 * Loads a transfer that the actor wants to decide about, and checks the actor's permission and the transfer's version.
 * @throws NotFoundError, VersionMismatchError
 * @throws TransferSettledError if the transfer is a payout from the payment provider
 */
export async function loadManagedTransfer(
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

export function publishDecision(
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
export async function applyDecision(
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
  await saveDecisions(booker);
  const decidedTransfer = booker.transfers.get(request.id);
  if (decidedTransfer.status === "matched") await shareAnswer(tx, decidedTransfer);
  publishDecision(tx, transfer, decision);
  return viewTransfer(decidedTransfer);
}

/**
 * Passes on to the buildings that share the bank account what a debit was, so that their managers are not asked again.
 * Their waiting copies become expenses, or reversals if the debit has reversed a credit. A copy keeps waiting while a
 * part of the debit is unused. The answer "expense" is not passed on, because it says nothing about their records.
 */
async function shareAnswer(tx: Tx<"billing">, debit: TransferDoc): Promise<void> {
  if (debit.amount > 0) return;
  const settings = await findSettings(tx, debit.buildingId);
  const otherBuildings = await loadBuildingsWithSameIban(tx, settings);
  const listCopies = await loadCopies(tx, otherBuildings, [debit]);
  const waitingCopies = listCopies(debit).filter(
    (copy) => copy.status === "open" && isQuestioned(copy),
  );
  if (waitingCopies.length === 0) return;
  const getUnused = await loadUnusedAmounts(tx, [debit], listCopies);
  if (!debit.pairId && getUnused(debit) > getBookedAmount(debit)) return;
  for (const copy of waitingCopies) {
    const booker = new TransferBooker(tx);
    booker.transfers.load([copy]);
    if (debit.pairId) {
      booker.leaveOpen(copy._id, "reversal");
      await tx.reschedule(buildMatchJob(copy.statementId));
    } else booker.ignore(copy._id, { held: "elsewhere" });
    await saveDecisions(booker);
  }
}

/** Settles a bill as a manager asks. A chosen debit that still waits for a decision becomes an expense first. */
export async function settleWithWaitingDebits(
  tx: Tx<"billing">,
  bill: BillDoc,
  payment: BillPayment,
): Promise<BillDoc> {
  const debits = await transfers(tx)
    .find({ ...buildCandidateFilter(bill), _id: { $in: payment.transferIds ?? [] } })
    .toArray();
  const booker = new TransferBooker(tx);
  booker.transfers.load(debits);
  for (const debit of debits.filter(({ status }) => status === "open")) {
    booker.ignore(debit._id);
    publishDecision(tx, debit, "ignore");
  }
  await saveDecisions(booker);
  const paidBill = await settleManually(tx, bill, payment);
  for (const debit of debits) await shareAnswer(tx, booker.transfers.get(debit._id));
  if (paidBill.paidOn) await offsetEarlyRecords(tx, bill.buildingId, paidBill.paidOn);
  return paidBill;
}

/** Reopens a bill as a manager asks. Its recorded payment may have been part of the opening balance. */
export async function reopenPaidBill(tx: Tx<"billing">, bill: BillDoc): Promise<BillDoc> {
  const openBill = await reopenManually(tx, bill);
  if (bill.paidOn) await offsetEarlyRecords(tx, bill.buildingId, bill.paidOn);
  return openBill;
}
