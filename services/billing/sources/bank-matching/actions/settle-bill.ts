import { implement } from "#shared/domain/implement";
import { viewBill } from "../../job-bills/model.ts";
import { loadBillForCorrection } from "../../job-bills/settle-manually.ts";
import { reopenPaidBill, settleWithWaitingDebits } from "../decide.ts";

export const settleJobBill = implement(
  "billing.settleJobBill",
  ({ params: { id, ...payment }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const request = { id, actor, ifMatch };
      const bill = await loadBillForCorrection(tx, "bill_settled", request);
      return viewBill(await settleWithWaitingDebits(tx, bill, payment));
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
      return viewBill(await reopenPaidBill(tx, bill));
    }),
);
