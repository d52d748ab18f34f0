import { implement } from "#shared/domain/implement";
import { publishCorrection } from "../../basics/audit.ts";
import { dayIn } from "../../basics/days.ts";
import { addressBook } from "../../house-fees/addresses.ts";
import { publishOverdue } from "../../invoices/facts.ts";
import type { InvoiceDoc } from "../../invoices/model.ts";
import {
  checkManages,
  findSettings,
  INVOICES,
  invoices,
} from "../../invoices/repository.ts";
import {
  NothingToRemindError,
  PayerUnreachableError,
  RemindedTodayError,
} from "../../payers/errors.ts";
import { findAccount, findManagedAccount } from "../../payers/repository.ts";
import { withoutProcessing } from "../send.ts";

/** It is none of the building's planned reminders, so their levels and fees stay as they are. */
export const remindPayer = implement(
  "billing.remindPayer",
  async ({ params: { id }, actor, ifMatch, store, call }) => {
    const { db } = store;
    const { buildingId } = await findAccount(db, id, actor);
    checkManages(actor, buildingId);
    const late = { accountId: id, status: "overdue" } as const;
    const findEmail = await addressBook(
      { db, call },
      buildingId,
      await invoices(db)
        .find({ ...late, payerId: null })
        .toArray(),
    );
    return store.inTransaction(async (tx) => {
      const account = await findManagedAccount(tx, { id, actor, ifMatch });
      const { timeZone } = (await findSettings(tx, buildingId)).house;
      const collection = tx.collection<InvoiceDoc>(INVOICES);
      const overdue = await collection.find(late, { sort: { dueAt: 1 } }).toArray();
      const unpaid = await withoutProcessing(
        tx,
        overdue.map((one) => ({ ...one, id: one._id })),
      );
      if (unpaid.length === 0) throw new NothingToRemindError();
      const reachable = unpaid.filter((one) => one.payerId ?? findEmail(one));
      if (reachable.length === 0) throw new PayerUnreachableError();
      const today = dayIn(tx.now, timeZone);
      const due = reachable.filter(
        ({ remindedAt }) => !remindedAt || dayIn(remindedAt, timeZone) < today,
      );
      if (due.length === 0) throw new RemindedTodayError();
      for (const invoice of due)
        publishOverdue(tx, invoice, Math.max(1, invoice.reminders), 0);
      const invoiceIds = due.map(({ _id }) => _id);
      await collection.updateMany(
        { _id: { $in: invoiceIds } },
        { $set: { remindedAt: tx.now } },
      );
      publishCorrection(tx, "payer_reminded", account, { count: due.length });
      return { invoiceIds };
    });
  },
);
