import { implement } from "#shared/domain/implement";
import { publishCorrection } from "../../basics/audit.ts";
import { dayIn } from "../../basics/days.ts";
import { checkManages, findSettings } from "../../invoices/repository.ts";
import {
  NothingToRemindError,
  PayerUnreachableError,
  RemindedTodayError,
} from "../../payers/errors.ts";
import { accounts, findAccount, findManagedAccount } from "../../payers/repository.ts";
import { loadArrears } from "../arrears.ts";
import { loadEmails } from "../notice.ts";
import { isLetterDue, listProven } from "../plan.ts";
import { sendReminders } from "../send.ts";

/** It is none of the building's planned reminders: it waits for no statement, and their levels and fees stay as they are. */
export const remindPayer = implement(
  "billing.remindPayer",
  async ({ params: { id, way }, actor, ifMatch, store, call }) => {
    const { db } = store;
    const known = await findAccount(db, id, actor);
    const { buildingId } = known;
    checkManages(actor, buildingId);
    const emails = await loadEmails({ db, call }, buildingId, [known]);
    return store.inTransaction(async (tx) => {
      const account = await findManagedAccount(tx, { id, actor, ifMatch });
      const settings = await findSettings(tx, buildingId);
      const { accounts: inArrears, bank } = await loadArrears(tx, settings, id);
      const isLetter = way === "letter";
      const isReachable = account.payerId !== null || emails.has(id);
      // A planned reminder that has reached nobody only needs printing.
      const isPlanned =
        isLetter && !isReachable && isLetterDue(account, inArrears.flat());
      const groups = inArrears.map((all) => listProven(all, isPlanned ? bank : null));
      const debts = groups.flat();
      if (debts.length === 0) throw new NothingToRemindError();
      if (isLetter)
        await accounts(tx).updateOne({ _id: id }, { $set: { letterAt: tx.now } });
      else {
        if (!isReachable) throw new PayerUnreachableError();
        const { timeZone } = settings.house;
        const today = dayIn(tx.now, timeZone);
        if (debts.every(({ remindedAt: at }) => at && dayIn(at, timeZone) === today))
          throw new RemindedTodayError();
      }
      const sendings = groups.map((some) => ({
        debts: some,
        steps: some.map((debt) => ({
          debt,
          level: Math.max(1, debt.reminders),
          isRepeat: true,
        })),
        isLetter,
      }));
      if (!isPlanned) await sendReminders(tx, settings, sendings);
      publishCorrection(tx, "payer_reminded", account, { count: debts.length });
      return {
        invoiceIds: debts.flatMap(({ id, invoice }) => (invoice ? id : [])),
        itemIds: debts.flatMap(({ id, invoice }) => (invoice ? [] : id)),
      };
    });
  },
);
