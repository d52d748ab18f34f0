/** Loads what payers are late with, and how far the bank is booked. */
import type { Tx } from "#backbone";
import { transfers } from "../bank-files/repository.ts";
import { loadNeighbours, loadUnbooked } from "../bank-files/shared-account.ts";
import { loadChain } from "../bank-matching/reconcile.ts";
import { dayPlus } from "../basics/days.ts";
import { holdOf } from "../card-payments/model.ts";
import { payments } from "../card-payments/repository.ts";
import { type InvoiceDoc, restOf } from "../invoices/model.ts";
import { isReminderFee } from "../invoices/reminder-fee.ts";
import { invoices } from "../invoices/repository.ts";
import type { SettingsDoc } from "../invoices/settings.ts";
import { IS_OPEN, items } from "../payers/repository.ts";
import type { BankState, Overdue } from "./plan.ts";

export interface Arrears {
  /** The debts of each account in each currency, the oldest first. */
  accounts: [Overdue, ...Overdue[]][];
  bank: BankState | null;
}

async function loadBankState(
  tx: Tx<"billing">,
  settings: SettingsDoc,
): Promise<BankState | null> {
  const { _id: buildingId, remindersWaitForBank = true } = settings;
  if (!remindersWaitForBank) return null;
  const {
    opening,
    bankDays,
    transfers: chained,
    breaks,
  } = await loadChain(tx, buildingId);
  const lastDays = [bankDays.at(-1), chained.at(-1)].flatMap((one) => one?.day ?? []);
  // Whoever has set the first day of the bank account is going to import its statements.
  const bookedUntil = lastDays.sort().at(-1) ?? (opening && dayPlus(opening.day, -1));
  if (!bookedUntil) return null;
  const undecided = await transfers(tx)
    .find(
      { buildingId, status: { $in: ["new", "open"] }, amount: { $gt: 0 } },
      { projection: { day: 1, amount: 1, key: 1, entryKey: 1 } },
    )
    .toArray();
  // Earlier releases left an entry waiting that another building had booked.
  const getUnbooked = await loadUnbooked(
    tx,
    await loadNeighbours(tx, settings),
    undecided,
  );
  return {
    bookedUntil,
    gaps: breaks.flatMap(({ kind, from, to }) =>
      kind === "gap" && from ? { from, to } : [],
    ),
    undecidedDays: [...new Set(undecided.filter(getUnbooked).map(({ day }) => day))],
  };
}

const holdFor = ({ _id: id }: InvoiceDoc): string => holdOf({ type: "invoice", id });

/** @param accountId default: all of the building */
export async function loadArrears(
  tx: Tx<"billing">,
  settings: SettingsDoc,
  accountId?: string,
): Promise<Arrears> {
  const whose = accountId ? { accountId } : { buildingId: settings._id };
  const foundInvoices = await invoices(tx)
    .find(
      { ...whose, status: "overdue" },
      { projection: { lines: 0, taxes: 0, seller: 0, files: 0 } },
    )
    .toArray();
  const foundItems = await items(tx)
    .find({ ...whose, side: "debt", ...IS_OPEN })
    .toArray();
  if (foundInvoices.length + foundItems.length === 0) return { accounts: [], bank: null };
  const processing = await payments(tx)
    .find({ holds: { $in: foundInvoices.map(holdFor) }, status: "processing" })
    .toArray();
  const held = new Set(processing.map(({ holds }) => holds));
  const toDay = new Intl.DateTimeFormat("sv", { timeZone: settings.house.timeZone })
    .format;
  const debts: Overdue[] = [
    // Such a debt has no term. Its reminders count from its entry, so that the payments since can be entered too.
    ...foundItems.map(({ _id, createdAt, reminders = 0, ...item }) => ({
      ...item,
      kind: item.kind as Overdue["kind"],
      id: _id,
      rest: item.open,
      reminders,
      isFee: false,
      isProcessing: false,
      dueAt: createdAt,
      since: item.day,
      dueOn: toDay(createdAt),
    })),
    ...foundInvoices.flatMap((invoice) => {
      const { _id: id, accountId, issuedAt, dueAt } = invoice;
      if (!accountId || !issuedAt || !dueAt) return [];
      return {
        ...invoice,
        id,
        accountId,
        invoice,
        rest: restOf(invoice),
        since: toDay(issuedAt),
        dueOn: toDay(dueAt),
        kind: "invoice" as const,
        isFee: isReminderFee(invoice),
        isProcessing: held.has(holdFor(invoice)),
      };
    }),
  ]
    .map((debt) => ({ ...debt, remindedOn: debt.remindedAt && toDay(debt.remindedAt) }))
    .sort((a, b) => (a.since + a.id < b.since + b.id ? -1 : 1));
  const groups = Map.groupBy(debts, (one) => one.accountId + one.currency);
  return {
    accounts: [...groups.values()] as Arrears["accounts"],
    bank: await loadBankState(tx, settings),
  };
}
