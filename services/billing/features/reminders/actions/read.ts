import { implement } from "#shared/domain/implement";
import { accounts } from "../../../books/payers/repository.ts";
import { loadOrCreateSettings } from "../../../documents/invoices/load-settings.ts";
import { checkManages } from "../../../documents/invoices/repository.ts";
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
    const { accounts: debtGroups, bank: bankState } = await store.inTransaction((tx) =>
      loadArrears(tx, settings),
    );
    const payerAccounts = await accounts(db)
      .find({ _id: { $in: debtGroups.map(([firstDebt]) => firstDebt.accountId) } })
      .toArray();
    const byId = new Map(payerAccounts.map((account) => [account._id, account]));
    const emails = await loadEmails({ db, call }, id, payerAccounts);
    const planReminders = createPlanner(
      settings.reminderDays,
      settings.house.timeZone,
      bankState,
    );
    const items = debtGroups.flatMap((debts) => {
      const [{ accountId, currency }] = debts;
      const account = byId.get(accountId);
      if (!account) return [];
      const steps = planReminders(debts);
      const nextStep =
        steps.find(({ at, wait: waitReason }) => at <= now && !waitReason) ?? steps[0];
      // A reminder waits for bank statements that are newer than the previous reminder (`remindedOn`). If the next
      // reminder is not due yet, that day is ignored, so that no missing statement is reported before it causes a
      // delay.
      const debt = nextStep && {
        ...nextStep.debt,
        ...(nextStep.at > now && { remindedOn: undefined }),
      };
      const waitsFor = debt ? findWaitReason(debt, bankState) : null;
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
    return { bankBookedUntil: bankState?.bookedUntil ?? null, items };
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
