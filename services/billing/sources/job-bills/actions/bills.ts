import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { mapPage } from "#backbone/contracts";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { transfers } from "../../../documents/bank-files/repository.ts";
import {
  type CorrectionKind,
  publishCorrection,
} from "../../../documents/basics/audit.ts";
import {
  checkManages,
  type ManagedChange,
} from "../../../documents/invoices/repository.ts";
import { payoutAccounts } from "../../payouts/repository.ts";
import { type BillDoc, viewBill } from "../model.ts";
import { jobBills } from "../repository.ts";
import { reopenManually } from "../settle.ts";
import {
  buildCandidateFilter,
  loadUnusedAmounts,
  settleManually,
} from "../settle-manually.ts";

export const listJobBills = implement(
  "billing.listJobBills",
  async ({ params, actor, store }) => {
    const { id: buildingId, status } = params;
    checkManages(actor, buildingId);
    const filter = { buildingId, ...(status && { status }) };
    const page = await findPage(jobBills(store.db), filter, params, (bill) => bill);
    const openBills = page.items.filter(({ status }) => status === "open");
    const payees = await payoutAccounts(store.db)
      .find({
        _id: { $in: openBills.flatMap(({ providerUserId }) => providerUserId ?? []) },
      })
      .toArray();
    return mapPage(page, (bill) => {
      const payee =
        openBills.includes(bill) && payees.find(({ _id }) => _id === bill.providerUserId);
      return {
        ...viewBill(bill),
        ...(payee && { payee: { holder: payee.holder, iban: payee.iban } }),
      };
    });
  },
);

export const listJobBillDebits = implement(
  "billing.listJobBillDebits",
  async ({ params, actor, store: { db } }) => {
    const bill = await jobBills(db).findOne({ _id: params.id });
    if (!bill || !isManagerOf(actor, bill.buildingId))
      throw new NotFoundError("The bill");
    const page = await findPage(
      transfers(db),
      buildCandidateFilter(bill),
      params,
      (debit) => debit,
    );
    const getUnused = await loadUnusedAmounts(db, page.items);
    return mapPage(page, (debit) => {
      const { _id: id, day, name, text } = debit;
      return { id, day, name, text, unused: getUnused(debit) };
    });
  },
);

/**
 * Loads a bill that a manager is about to change, and publishes the change for the audit log.
 * @throws NotFoundError if the bill doesn't exist, or the actor doesn't manage its building
 * @throws VersionMismatchError if `ifMatch` is not the bill's version
 */
async function loadBillForCorrection(
  tx: Tx<"billing">,
  correctionType: CorrectionKind,
  { id, actor, ifMatch }: ManagedChange,
): Promise<BillDoc> {
  const bill = await jobBills(tx).findOne({ _id: id });
  if (!bill || !isManagerOf(actor, bill.buildingId)) throw new NotFoundError("The bill");
  checkVersion(bill, ifMatch);
  const { amount, currency } = bill;
  publishCorrection(tx, correctionType, bill, { amount, currency });
  return bill;
}

export const settleJobBill = implement(
  "billing.settleJobBill",
  ({ params: { id, ...payment }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const bill = await loadBillForCorrection(tx, "bill_settled", {
        id,
        actor,
        ifMatch,
      });
      return viewBill(await settleManually(tx, bill, payment));
    }),
);

export const reopenJobBill = implement(
  "billing.reopenJobBill",
  ({ params: { id }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const bill = await loadBillForCorrection(tx, "bill_reopened", {
        id,
        actor,
        ifMatch,
      });
      return viewBill(await reopenManually(tx, bill));
    }),
);
