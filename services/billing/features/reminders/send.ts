/**
 * Sends the scheduled payment reminders. Each building has one timer job, which sends the reminders that are due and
 * then schedules itself for the next reminder.
 */
import { type JobKind, type Tx, untilDone } from "#backbone";
import type { AccountDoc } from "../../books/payers/account.ts";
import { accounts, ITEMS } from "../../books/payers/repository.ts";
import { morningAfter } from "../../documents/basics/days.ts";
import type { InvoiceDoc } from "../../documents/invoices/model.ts";
import { buildFeeJob, getReminderFee } from "../../documents/invoices/reminder-fee.ts";
import {
  REMINDERS_DUE,
  scheduleReminders,
} from "../../documents/invoices/reminder-timer.ts";
import { findSettings, INVOICES } from "../../documents/invoices/repository.ts";
import type { SettingsDoc } from "../../documents/invoices/settings.ts";
import { loadArrears } from "./arrears.ts";
import {
  createPlanner,
  listRemindableDebts,
  type OverdueDebt,
  type ReminderStep,
} from "./plan.ts";

/** The maximum number of reminders that one transaction sends. */
const BATCH_SIZE = 200;

interface ReminderJobData {
  buildingId: string;
}

export const remindersJob: JobKind<"billing", ReminderJobData> = {
  kind: REMINDERS_DUE,
  run:
    async ({ data }) =>
    (tx) =>
      sendDueReminders(tx, data.buildingId),
  ...untilDone,
};

async function sendDueReminders(tx: Tx<"billing">, buildingId: string): Promise<void> {
  const settings = await findSettings(tx, buildingId);
  const { reminderDays, house } = settings;
  if (reminderDays.length === 0) return;
  const { accounts, bank: bankState } = await loadArrears(tx, settings);
  const planReminders = createPlanner(reminderDays, house.timeZone, bankState);
  const schedules = accounts.map((debts) => ({ debts, steps: planReminders(debts) }));
  const dueReminders = schedules.flatMap(({ debts, steps }): AccountReminder[] => {
    const dueSteps = steps.filter(
      ({ at, wait: waitReason }) => at <= tx.now && waitReason === null,
    );
    return dueSteps.length > 0
      ? [{ debts: listRemindableDebts(debts, bankState), steps: dueSteps }]
      : [];
  });
  if (dueReminders.length > 0) {
    await sendReminders(tx, settings, dueReminders.slice(0, BATCH_SIZE));
    return scheduleReminders(tx, buildingId);
  }
  // A reminder that is due but was not sent above is waiting for something, such as a bank statement. It is checked
  // again tomorrow morning, which gives the manager time to import the statement.
  const tomorrow = morningAfter(tx.now, 1, house.timeZone);
  const [nextAt] = schedules
    .flatMap(({ steps }) => steps.map(({ at }) => (at > tx.now ? at : tomorrow)))
    .sort((a, b) => a.getTime() - b.getTime());
  if (nextAt) await scheduleReminders(tx, buildingId, nextAt);
}

/** One reminder to be sent for one payer account. */
export interface AccountReminder {
  /** All debts that the reminder lists. */
  debts: readonly OverdueDebt[];
  /** The debts that have triggered this reminder, each with its reminder level. */
  steps: readonly Pick<ReminderStep, "debt" | "level" | "isRepeat">[];
  /** True if a manager prints and posts the reminder, so that no message is sent. */
  isLetter?: boolean;
}

export async function sendReminders(
  tx: Tx<"billing">,
  settings: SettingsDoc,
  reminders: readonly AccountReminder[],
): Promise<void> {
  const steps = reminders.flatMap((reminder) => reminder.steps);
  const payerAccounts = await accounts(tx)
    .find({ _id: { $in: steps.map(({ debt }) => debt.accountId) } })
    .toArray();
  for (const reminder of reminders) {
    const account = payerAccounts.find(({ _id }) => _id === reminder.debts[0]?.accountId);
    if (account) await publishReminder(tx, settings, account, reminder);
  }
  const byCollection = Map.groupBy(steps, ({ debt }) =>
    debt.invoice ? INVOICES : ITEMS,
  );
  for (const [name, collectionSteps] of byCollection)
    await tx.collection<InvoiceDoc>(name).bulkWrite(
      collectionSteps.map(({ debt, level, isRepeat }) => ({
        updateOne: {
          filter: { _id: debt.id },
          update: {
            $set: { remindedAt: tx.now, ...(!isRepeat && { reminders: level }) },
          },
        },
      })),
    );
}

/**
 * Publishes the events for one reminder, and schedules the invoice for its fee. A reminder costs at most one fee, which
 * is the highest of its invoices' fees.
 */
async function publishReminder(
  tx: Tx<"billing">,
  settings: SettingsDoc,
  { _id: accountId, buildingId, payerId }: AccountDoc,
  { debts, steps, isLetter = false }: AccountReminder,
): Promise<void> {
  const pricedSteps = steps.map(({ debt, level, isRepeat }) => ({
    debt,
    level,
    fee: debt.invoice && !isRepeat ? getReminderFee(settings, debt.invoice, level) : 0,
  }));
  const fee = Math.max(...pricedSteps.map((step) => step.fee));
  const chargedSteps = pricedSteps.filter((step) => step.fee === fee);
  const [mainStep] = chargedSteps;
  if (!mainStep) return;
  const { currency } = mainStep.debt;
  // A reminder for a single invoice is sent as a message about that invoice, which can then include the invoice's text
  // and PDF.
  const isSentPerInvoice = debts.length === 1 && mainStep.debt.invoice !== undefined;
  for (const { debt, level } of pricedSteps) {
    if (!debt.invoice?.number || !debt.dueAt) continue;
    const { _id: invoiceId, version, number } = debt.invoice;
    tx.publish(
      "invoice.overdue",
      {
        invoiceId,
        number,
        payerId,
        buildingId,
        rest: debt.rest,
        currency,
        level,
        dueAt: debt.dueAt.toISOString(),
        fee: debt === mainStep.debt ? fee : 0,
        ...((isLetter || !isSentPerInvoice) && { isSentWithAccount: true }),
      },
      { aggregateId: invoiceId, aggregateVersion: version },
    );
  }
  tx.publish(
    "payer_account.reminded",
    {
      accountId,
      buildingId,
      payerId,
      currency,
      fee,
      overdue: debts.reduce((sum, { rest }) => sum + rest, 0),
      level: Math.max(...steps.map(({ level }) => level)),
      invoiceIds: debts.flatMap(({ invoice }) => invoice?._id ?? []),
      way: isLetter ? "letter" : isSentPerInvoice ? "invoice" : "account",
    },
    { aggregateId: accountId },
  );
  const invoiceIds = chargedSteps.map(({ debt }) => debt.id);
  if (fee > 0)
    await tx.schedule(
      buildFeeJob({
        invoiceId: mainStep.debt.id,
        invoiceIds,
        buildingId,
        level: mainStep.level,
        amount: fee,
      }),
    );
}
