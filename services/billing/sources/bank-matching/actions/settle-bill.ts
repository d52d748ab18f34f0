import { implement } from "#shared/domain/implement";
import { viewBill } from "../../job-bills/model.ts";
import { loadBillForCorrection } from "../../job-bills/settle-manually.ts";
import { settleWithWaitingDebits } from "../decide.ts";

export const settleJobBill = implement(
  "billing.settleJobBill",
  ({ params: { id, ...payment }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const request = { id, actor, ifMatch };
      const bill = await loadBillForCorrection(tx, "bill_settled", request);
      return viewBill(await settleWithWaitingDebits(tx, bill, payment));
    }),
);
