import { implement } from "#shared/domain/implement";
import {
  NothingToRemindError,
  PayerUnreachableError,
  RemindedTodayError,
} from "../../../books/payers/errors.ts";
import {
  accounts,
  findAccount,
  findManagedAccount,
} from "../../../books/payers/repository.ts";
import { publishCorrection } from "../../../documents/basics/audit.ts";
import { toLocalDay } from "../../../documents/basics/days.ts";
import { checkManages, findSettings } from "../../../documents/invoices/repository.ts";
import { loadArrears } from "../arrears.ts";
import { loadEmails } from "../notice.ts";
import { isLetterDue, listRemindableDebts } from "../plan.ts";
import { sendReminders } from "../send.ts";

/**
 * Sends a reminder at a manager's request. Unlike a scheduled reminder, it does not wait for bank statements, does not
 * raise the reminder level, and charges no fee.
 */
export const remindPayer = implement(
  "billing.remindPayer",
  async ({ params: { id, way: deliveryMethod }, actor, ifMatch, store, call }) => {
    const { db } = store;
    const storedAccount = await findAccount(db, id, actor);
    const { buildingId } = storedAccount;
    checkManages(actor, buildingId);
    const emails = await loadEmails({ db, call }, buildingId, [storedAccount]);
    return store.inTransaction(async (tx) => {
      const account = await findManagedAccount(tx, { id, actor, ifMatch });
      const settings = await findSettings(tx, buildingId);
      const { accounts: debtGroups, bank: bankState } = await loadArrears(
        tx,
        settings,
        id,
      );
      const isLetter = deliveryMethod === "letter";
      const isReachable = account.payerId !== null || emails.has(id);
      // A scheduled reminder can't reach a payer who has no user account or e-mail address. A paper letter to such a
      // payer only delivers that reminder, so it is not recorded as a further reminder.
      const isScheduledReminder =
        isLetter && !isReachable && isLetterDue(account, debtGroups.flat());
      const groups = debtGroups.map((accountDebts) =>
        listRemindableDebts(accountDebts, isScheduledReminder ? bankState : null),
      );
      const debts = groups.flat();
      if (debts.length === 0) throw new NothingToRemindError();
      if (isLetter)
        await accounts(tx).updateOne({ _id: id }, { $set: { letterAt: tx.now } });
      else {
        if (!isReachable) throw new PayerUnreachableError();
        const { timeZone } = settings.house;
        const today = toLocalDay(tx.now, timeZone);
        if (
          debts.every(
            ({ remindedAt }) => remindedAt && toLocalDay(remindedAt, timeZone) === today,
          )
        )
          throw new RemindedTodayError();
      }
      const reminders = groups.map((group) => ({
        debts: group,
        steps: group.map((debt) => ({
          debt,
          level: Math.max(1, debt.reminders),
          isRepeat: true,
        })),
        isLetter,
      }));
      if (!isScheduledReminder) await sendReminders(tx, settings, reminders);
      publishCorrection(tx, "payer_reminded", account, { count: debts.length });
      return {
        invoiceIds: debts.flatMap(({ id, invoice }) => (invoice ? id : [])),
        itemIds: debts.flatMap(({ id, invoice }) => (invoice ? [] : id)),
      };
    });
  },
);
