import { implement } from "#shared/domain/implement";
import { knownSettings } from "../../invoices/load-settings.ts";
import { checkManages } from "../../invoices/repository.ts";
import { accounts } from "../../payers/repository.ts";
import { loadArrears } from "../arrears.ts";
import { loadEmails, loadNotices } from "../notice.ts";
import { createPlanner, findLastReminder, findWait, isLetterDue } from "../plan.ts";
import { printLetters } from "../print.ts";

export const listReminders = implement(
  "billing.listReminders",
  async ({ params: { id }, actor, store, call, now }) => {
    checkManages(actor, id);
    const { db } = store;
    const settings = await knownSettings({ db, call, now }, id);
    const { accounts: late, bank } = await store.inTransaction((tx) =>
      loadArrears(tx, settings),
    );
    const found = await accounts(db)
      .find({ _id: { $in: late.map(([first]) => first.accountId) } })
      .toArray();
    const byId = new Map(found.map((one) => [one._id, one]));
    const emails = await loadEmails({ db, call }, id, found);
    const plan = createPlanner(settings.reminderDays, settings.house.timeZone, bank);
    const items = late.flatMap((debts) => {
      const [{ accountId, currency }] = debts;
      const account = byId.get(accountId);
      if (!account) return [];
      const steps = plan(debts);
      const next = steps.find(({ at, wait }) => at <= now && !wait) ?? steps[0];
      // The statement after a reminder is missed only when the next one is due.
      const debt = next && {
        ...next.debt,
        ...(next.at > now && { remindedOn: undefined }),
      };
      const waitsFor = debt ? findWait(debt, bank) : null;
      const isReachable = account.payerId !== null || emails.has(accountId);
      return {
        accountId,
        name: account.name,
        currency,
        isReachable,
        overdue: debts.reduce((sum, { rest }) => sum + rest, 0),
        level: Math.max(...debts.map(({ reminders }) => reminders)),
        remindedAt: findLastReminder(debts)?.toISOString() ?? null,
        nextAt: next?.at.toISOString() ?? null,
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
    const settings = await knownSettings({ db, call, now }, buildingId);
    const notices = await store.inTransaction((tx) => loadNotices(tx, settings, account));
    const email = (await loadEmails({ db, call }, buildingId, [account])).get(id);
    return {
      notice: notices.find((one) => one.currency === currency) ?? null,
      addressee: email ? { email, name, language: settings.language } : null,
    };
  },
);
