import { NotFoundError } from "#backbone/basics";
import { mapPage } from "#backbone/contracts";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { transfers } from "../../../documents/bank-files/repository.ts";
import { checkManages } from "../../../documents/invoices/repository.ts";
import { viewBill } from "../model.ts";
import { loadPayments } from "../payments.ts";
import { jobBills, loadPayees } from "../repository.ts";
import { buildCandidateFilter } from "../settle-manually.ts";
import { loadUnusedAmounts } from "../unused-debits.ts";

export const listJobBills = implement(
  "billing.listJobBills",
  async ({ params, actor, store }) => {
    const { id: buildingId, status } = params;
    checkManages(actor, buildingId);
    const filter = { buildingId, ...(status && { status }) };
    const page = await findPage(jobBills(store.db), filter, params, (bill) => bill);
    const getPayee = await loadPayees(
      store.db,
      page.items.filter(({ status }) => status === "open"),
    );
    const listPayments = await loadPayments(store.db, page.items);
    return mapPage(page, (bill) => {
      const payee = bill.status === "open" && getPayee(bill);
      return {
        ...viewBill(bill),
        ...(payee && { payee: { holder: payee.holder, iban: payee.iban } }),
        ...(bill.status === "paid" && { payments: listPayments(bill) }),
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
