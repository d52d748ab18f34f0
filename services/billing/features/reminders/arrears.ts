/** Loads the payers' overdue debts, and how far the building's bank statements are imported. */
import type { Tx } from "#backbone";
import { items, OPEN_ITEM_FILTER } from "../../books/payers/repository.ts";
import { transfers } from "../../documents/bank-files/repository.ts";
import {
  loadBuildingsWithSameIban,
  loadUnbookedAmounts,
} from "../../documents/bank-files/shared-account.ts";
import { addDays } from "../../documents/basics/days.ts";
import { toSubjectKey } from "../../documents/card-payments/model.ts";
import { payments } from "../../documents/card-payments/repository.ts";
import { computeOutstanding, type InvoiceDoc } from "../../documents/invoices/model.ts";
import { isReminderFee } from "../../documents/invoices/reminder-fee.ts";
import { invoices } from "../../documents/invoices/repository.ts";
import type { SettingsDoc } from "../../documents/invoices/settings.ts";
import { loadStatementChain } from "../../sources/bank-matching/reconcile.ts";
import type { BankState, OverdueDebt } from "./plan.ts";

export interface Arrears {
  /** The overdue debts, grouped by payer account and currency. Each group is sorted with the oldest debt first. */
  accounts: [OverdueDebt, ...OverdueDebt[]][];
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
    transfers: dailySums,
    mismatches: balanceMismatches,
  } = await loadStatementChain(tx, buildingId);
  const lastDays = [bankDays.at(-1), dailySums.at(-1)].flatMap(
    (daySum) => daySum?.day ?? [],
  );
  // Finds the last day that the imported bank statements cover. If there are none yet, it uses the day before the bank
  // account's opening balance. A manager who has entered that balance is going to import statements, so reminders
  // should wait for them.
  const importedUntil = lastDays.sort().at(-1) ?? (opening && addDays(opening.day, -1));
  if (!importedUntil) return null;
  const undecidedCredits = await transfers(tx)
    .find(
      { buildingId, status: { $in: ["new", "open"] }, amount: { $gt: 0 } },
      { projection: { day: 1, amount: 1, key: 1, entryKey: 1 } },
    )
    .toArray();
  // Several buildings can share a bank account. Incoming transfers that one of the other buildings has already assigned
  // are left out, even if this building's copy is still undecided.
  const getUnbooked = await loadUnbookedAmounts(
    tx,
    await loadBuildingsWithSameIban(tx, settings),
    undecidedCredits,
  );
  return {
    bookedUntil: importedUntil,
    gaps: balanceMismatches.flatMap(({ kind, from, to }) =>
      kind === "gap" && from ? { from, to } : [],
    ),
    undecidedDays: [
      ...new Set(undecidedCredits.filter(getUnbooked).map(({ day }) => day)),
    ],
  };
}

const toPaymentSubjectKey = ({ _id: id }: InvoiceDoc): string =>
  toSubjectKey({ type: "invoice", id });

/**
 * Loads the overdue invoices and the other unpaid debts of a building's payers.
 * @param accountId if given, only the debts of this payer account are loaded
 */
export async function loadArrears(
  tx: Tx<"billing">,
  settings: SettingsDoc,
  accountId?: string,
): Promise<Arrears> {
  const ownerFilter = accountId ? { accountId } : { buildingId: settings._id };
  const foundInvoices = await invoices(tx)
    .find(
      { ...ownerFilter, status: "overdue" },
      { projection: { lines: 0, taxes: 0, seller: 0, files: 0 } },
    )
    .toArray();
  const foundItems = await items(tx)
    .find({ ...ownerFilter, side: "debt", ...OPEN_ITEM_FILTER })
    .toArray();
  if (foundInvoices.length + foundItems.length === 0) return { accounts: [], bank: null };
  const processingPayments = await payments(tx)
    .find({
      holds: { $in: foundInvoices.map(toPaymentSubjectKey) },
      status: "processing",
    })
    .toArray();
  const processingKeys = new Set(processingPayments.map(({ holds }) => holds));
  const toDay = new Intl.DateTimeFormat("sv", { timeZone: settings.house.timeZone })
    .format;
  const debts: OverdueDebt[] = [
    // A debt without an invoice, such as an opening balance, has no due day. Its reminders count from when it was
    // entered, which gives the manager time to enter later payments too.
    ...foundItems.map(({ _id, createdAt, reminders = 0, ...item }) => ({
      ...item,
      kind: item.kind as OverdueDebt["kind"],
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
        rest: computeOutstanding(invoice),
        since: toDay(issuedAt),
        dueOn: toDay(dueAt),
        kind: "invoice" as const,
        isFee: isReminderFee(invoice),
        isProcessing: processingKeys.has(toPaymentSubjectKey(invoice)),
      };
    }),
  ]
    .map((debt) => ({ ...debt, remindedOn: debt.remindedAt && toDay(debt.remindedAt) }))
    .sort((a, b) => (a.since + a.id < b.since + b.id ? -1 : 1));
  const groups = Map.groupBy(debts, (debt) => debt.accountId + debt.currency);
  return {
    accounts: [...groups.values()] as Arrears["accounts"],
    bank: await loadBankState(tx, settings),
  };
}
