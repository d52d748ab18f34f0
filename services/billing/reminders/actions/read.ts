import { implement } from "#shared/domain/implement";
import { loadOrCreateSettings } from "../../invoices/load-settings.ts";
import { checkManages } from "../../invoices/repository.ts";
import { accounts } from "../../payers/repository.ts";
import { loadArrears } from "../arrears.ts";
import { loadEmails, loadNotices } from "../notice.ts";
import { createPlanner, findLastReminder, findWaitReason, isLetterDue } from "../plan.ts";
import { printLetters } from "../print.ts";

export const listReminders = implement(
  "billing.listReminders",
  async ({ params: { id }, actor, store, call, now }) => {
    checkManages(actor, id);
    const { db } = store;
    const settings = await loadOrCreateSettings({ db, call, now }, id);
    const { accounts: debtGroups, bank } = await store.inTransaction((tx) =>
      loadArrears(tx, settings),
    );
    const payerAccounts = await accounts(db)
      .find({ _id: { $in: debtGroups.map(([firstDebt]) => firstDebt.accountId) } })
      .toArray();
    const byId = new Map(payerAccounts.map((account) => [account._id, account]));
    const emails = await loadEmails({ db, call }, id, payerAccounts);
    const planSteps = createPlanner(settings.reminderDays, settings.house.timeZone, bank);
    const items = debtGroups.flatMap((debts) => {
      const [{ accountId, currency }] = debts;
      const account = byId.get(accountId);
      if (!account) return [];
      const steps = planSteps(debts);
      const nextStep = steps.find(({ at, wait }) => at <= now && !wait) ?? steps[0];
      // While the next reminder is not due yet, ignore the day of the previous reminder. A bank statement for the days
      // after it should be reported as missing only when it delays a reminder.
      const debt = nextStep && {
        ...nextStep.debt,
        ...(nextStep.at > now && { remindedOn: undefined }),
      };
      const waitsFor = debt ? findWaitReason(debt, bank) : null;
      const isReachable = account.payerId !== null || emails.has(accountId);
      return {
        accountId,
        name: account.name,
        currency,
        isReachable,
        overdue: debts.reduce((sum, { rest }) => sum + rest, 0),
        level: Math.max(...debts.map(({ reminders }) => reminders)),
        remindedAt: findLastReminder(debts)?.toISOString() ?? null,
        nextAt: nextStep?.at.toISOString() ?? null,
        waitsFor,
        waitingDueOn: debt && waitsFor ? (debt.remindedOn ?? debt.dueOn) : null,
        isLetterDue: !isReachable && isLetterDue(account, debts),
      };
    });
    return { bankBookedUntil: bank?.bookedUntil ?? null, items };
  },
);

export const printReminder = implement("billing.printReminder", (context) =>
  printLetters(context, [context.params.id]),
);

export const reminderNotice = implement(
  "billing.reminderNotice",
  async ({ params: { id, currency }, store, call, now }) => {
    const { db } = store;
    const account = await accounts(db).findOne({ _id: id });
    if (!account) return { notice: null, addressee: null };
    const { buildingId, name } = account;
    const settings = await loadOrCreateSettings({ db, call, now }, buildingId);
    const notices = await store.inTransaction((tx) => loadNotices(tx, settings, account));
    const email = (await loadEmails({ db, call }, buildingId, [account])).get(id);
    return {
      notice: notices.find((notice) => notice.currency === currency) ?? null,
      addressee: email ? { email, name, language: settings.language } : null,
    };
  },
);
