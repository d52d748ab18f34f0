import { checkVersion, NotFoundError } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { publishCorrection } from "../../basics/audit.ts";
import { checkManages } from "../../invoices/repository.ts";
import { type BillDoc, viewBill } from "../model.ts";
import { BILLS, jobBills } from "../repository.ts";
import { settleByHand } from "../settle.ts";

export const listJobBills = implement(
  "billing.listJobBills",
  async ({ params, actor, store }) => {
    const { id: buildingId, status } = params;
    checkManages(actor, buildingId);
    const filter = { buildingId, ...(status && { status }) };
    return findPage(jobBills(store.db), filter, params, viewBill);
  },
);

export const settleJobBill = implement(
  "billing.settleJobBill",
  ({ params: { id }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const bill = await tx.collection<BillDoc>(BILLS).findOne({ _id: id });
      if (!bill || !isManagerOf(actor, bill.buildingId))
        throw new NotFoundError("The bill");
      checkVersion(bill, ifMatch);
      const { amount, currency } = bill;
      publishCorrection(tx, "bill_settled", bill, { amount, currency });
      return viewBill(await settleByHand(tx, bill));
    }),
);
