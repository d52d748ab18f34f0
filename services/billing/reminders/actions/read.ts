import { Readable } from "node:stream";
import { implement } from "#shared/domain/implement";
import { inWorker } from "#shared/workers/pool";
import { dayIn } from "../../basics/days.ts";
import { knownSettings } from "../../invoices/load-settings.ts";
import { checkManages } from "../../invoices/repository.ts";
import { sellerOf } from "../../invoices/settings.ts";
import { NothingToRemindError } from "../../payers/errors.ts";
import { accounts, findAccount } from "../../payers/repository.ts";
import { loadArrears } from "../arrears.ts";
import type { renderReminders } from "../letter.ts";
import { loadEmails, loadNotices } from "../notice.ts";
import { createPlanner, findLastReminder, isLetterDue } from "../plan.ts";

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
      const isReachable = account.payerId !== null || emails.has(accountId);
      return {
        ...{ accountId, name: account.name, currency, isReachable },
        overdue: debts.reduce((sum, { rest }) => sum + rest, 0),
        level: Math.max(...debts.map(({ reminders }) => reminders)),
        remindedAt: findLastReminder(debts)?.toISOString() ?? null,
        nextAt: next?.at.toISOString() ?? null,
        waitsFor: next?.wait ?? null,
        waitingDueOn: next?.wait ? next.debt.dueOn : null,
        isLetterDue: !isReachable && isLetterDue(account, debts),
      };
    });
    return { bankBookedUntil: bank?.bookedUntil ?? null, items };
  },
);

const render = inWorker<typeof renderReminders>(
  new URL("../letter.ts", import.meta.url),
  "renderReminders",
);

export const printReminder = implement(
  "billing.printReminder",
  async ({ params, actor, store, call, now, sendFile }) => {
    const { db } = store;
    const account = await findAccount(db, params.id, actor);
    checkManages(actor, account.buildingId);
    const settings = await knownSettings({ db, call, now }, account.buildingId);
    const notices = await store.inTransaction((tx) => loadNotices(tx, settings, account));
    if (notices.length === 0) throw new NothingToRemindError();
    const head = {
      from: sellerOf(settings),
      to: { name: account.name, address: account.address },
      language: settings.language,
      today: dayIn(now, settings.house.timeZone),
    };
    const pdf = await render(notices.map((notice) => ({ ...notice, ...head })));
    sendFile({ name: "reminder.pdf", type: "application/pdf", bytes: pdf.length });
    return Readable.from([pdf]);
  },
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
