/** Reminds payers of their arrears. One timer per building sends what is due, and sets itself for the next reminder. */
import { type JobKind, type Tx, untilDone } from "#backbone";
import { morningAfter } from "../basics/days.ts";
import type { InvoiceDoc } from "../invoices/model.ts";
import { feeFor, feeJob } from "../invoices/reminder-fee.ts";
import { REMINDERS_DUE, scheduleReminders } from "../invoices/reminder-timer.ts";
import { findSettings, INVOICES } from "../invoices/repository.ts";
import type { SettingsDoc } from "../invoices/settings.ts";
import type { AccountDoc } from "../payers/account.ts";
import { accounts, ITEMS } from "../payers/repository.ts";
import { loadArrears } from "./arrears.ts";
import { createPlanner, listProven, type Overdue, type Step } from "./plan.ts";

/** Reminders per transaction. */
const AT_A_TIME = 200;

interface Data {
  buildingId: string;
}

export const remind: JobKind<"billing", Data> = {
  kind: REMINDERS_DUE,
  run:
    async ({ data }) =>
    (tx) =>
      remindDue(tx, data.buildingId),
  ...untilDone,
};

/** The timers of earlier releases, which had one for each due date. */
export const remindAsEarlier: JobKind<"billing", Data> = {
  ...remind,
  kind: "invoice-reminders",
};

async function remindDue(tx: Tx<"billing">, buildingId: string): Promise<void> {
  const settings = await findSettings(tx, buildingId);
  const { reminderDays, house } = settings;
  if (reminderDays.length === 0) return;
  const { accounts, bank } = await loadArrears(tx, settings);
  const plan = createPlanner(reminderDays, house.timeZone, bank);
  const planned = accounts.map((debts) => ({ debts, steps: plan(debts) }));
  const due = planned.flatMap(({ debts, steps }): Sending[] => {
    const ready = steps.filter(({ at, wait }) => at <= tx.now && wait === null);
    return ready.length > 0 ? [{ debts: listProven(debts, bank), steps: ready }] : [];
  });
  if (due.length > 0) {
    await sendReminders(tx, settings, due.slice(0, AT_A_TIME));
    return scheduleReminders(tx, buildingId);
  }
  // Those that are due wait for something. Until tomorrow, a manager can book the rest of the bank's files.
  const tomorrow = morningAfter(tx.now, 1, house.timeZone);
  const [next] = planned
    .flatMap(({ steps }) => steps.map(({ at }) => (at > tx.now ? at : tomorrow)))
    .sort((a, b) => a.getTime() - b.getTime());
  if (next) await scheduleReminders(tx, buildingId, next);
}

/** One reminder of one account. */
export interface Sending {
  /** All that it names. */
  debts: readonly Overdue[];
  /** Those of them whose turn it is. */
  steps: readonly Pick<Step, "debt" | "level" | "isRepeat">[];
  /** A manager prints it, so nobody sends it. */
  isLetter?: boolean;
}

export async function sendReminders(
  tx: Tx<"billing">,
  settings: SettingsDoc,
  all: readonly Sending[],
): Promise<void> {
  const steps = all.flatMap((one) => one.steps);
  const found = await accounts(tx)
    .find({ _id: { $in: steps.map(({ debt }) => debt.accountId) } })
    .toArray();
  for (const sending of all) {
    const account = found.find(({ _id }) => _id === sending.debts[0]?.accountId);
    if (account) await publishReminder(tx, settings, account, sending);
  }
  const byCollection = Map.groupBy(steps, ({ debt }) =>
    debt.invoice ? INVOICES : ITEMS,
  );
  for (const [name, some] of byCollection)
    await tx.collection<InvoiceDoc>(name).bulkWrite(
      some.map(({ debt, level, isRepeat }) => ({
        updateOne: {
          filter: { _id: debt.id },
          update: {
            $set: { remindedAt: tx.now, ...(!isRepeat && { reminders: level }) },
          },
        },
      })),
    );
}

/** A reminder costs one fee, however many invoices it is about: the highest. */
async function publishReminder(
  tx: Tx<"billing">,
  settings: SettingsDoc,
  { _id: accountId, buildingId, payerId }: AccountDoc,
  { debts, steps, isLetter = false }: Sending,
): Promise<void> {
  const priced = steps.map(({ debt, level, isRepeat }) => ({
    debt,
    level,
    fee: debt.invoice && !isRepeat ? feeFor(settings, debt.invoice, level) : 0,
  }));
  const fee = Math.max(...priced.map((one) => one.fee));
  const charged = priced.filter((one) => one.fee === fee);
  const [lead] = charged;
  if (!lead) return;
  const { currency } = lead.debt;
  // The mail of a single invoice has its purpose and its PDF.
  const isSentPerInvoice = debts.length === 1 && lead.debt.invoice !== undefined;
  for (const { debt, level } of priced) {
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
        fee: debt === lead.debt ? fee : 0,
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
  const invoiceIds = charged.map(({ debt }) => debt.id);
  if (fee > 0)
    await tx.schedule(
      feeJob({
        invoiceId: lead.debt.id,
        invoiceIds,
        buildingId,
        level: lead.level,
        amount: fee,
      }),
    );
}
