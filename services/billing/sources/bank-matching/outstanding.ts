/**
 * Lists the outstanding records. A record is a payment that was posted to the ledger's bank account before a statement
 * showed it: a receipt, a repayment, a payout, a refund or a paid bill. It is outstanding until a transfer confirms it.
 */
import type { Static } from "typebox";
import type { Tx } from "#backbone";
import { DAY_MS } from "#backbone/basics";
import { bank } from "../../books/ledger/accounts.ts";
import { postings } from "../../books/ledger/postings.ts";
import { toSignedAmount } from "../../books/payers/item.ts";
import {
  type AccountsTx,
  accounts,
  allocations,
  items,
} from "../../books/payers/repository.ts";
import type { RecordedPaymentSchema } from "../../documents/bank-files/contract.ts";
import type { TransferDoc } from "../../documents/bank-files/model.ts";
import { bankAccounts, transfers } from "../../documents/bank-files/repository.ts";
import { addDays, toLocalDay } from "../../documents/basics/days.ts";
import { findSettings } from "../../documents/invoices/repository.ts";
import type { SettingsDoc } from "../../documents/invoices/settings.ts";
import { listBillReferences } from "../job-bills/debits.ts";
import type { BillDoc } from "../job-bills/model.ts";
import { jobBills, loadPayees } from "../job-bills/repository.ts";
import { payoutRuns } from "../payouts/repository.ts";
import { sumPayouts } from "../payouts/run.ts";

/** What a bank transfer may turn out to be: an outstanding record, or the payment of an open bill. */
export interface Candidate extends Static<typeof RecordedPaymentSchema> {
  /** The name and the known IBANs of the other party. */
  partyName?: string | undefined;
  ibans?: string[];
  /** The reference of a bill. */
  reference?: string;
  bill?: BillDoc;
  /** The invoices that a receipt has paid. */
  invoiceIds?: string[];
  isCheque?: boolean;
  /** Set for the sum of several payouts, which are also listed separately. */
  isTotal?: boolean;
  /** Set if the bank account's opening balance is taken to contain the record. A transfer can still confirm it. */
  isInOpening?: boolean;
  /** The first and the last day on which its transfer can be, if there are such limits. */
  from?: string;
  to?: string;
  /** The time at which it was entered. */
  enteredAt: Date;
}

export type OpenBill = Candidate & { bill: BillDoc };

export const viewRecord = (record: Candidate): Static<typeof RecordedPaymentSchema> => {
  const { id, kind, accountId, name, day, amount, currency, confirmedOn } = record;
  const fields = { id, kind, accountId, name, day, amount, currency };
  return confirmedOn ? { ...fields, confirmedOn } : fields;
};

/** For how many days a payment that was recorded before the first day of statements may still reach the bank. */
const IN_TRANSIT_DAYS = 60;

/** A filter for the days of records. */
interface DayRange {
  $gte: string;
  $lt: string;
}
const ALL_DAYS: DayRange = { $gte: "1000-01-01", $lt: "9999-01-01" };

/**
 * Returns true if two ids of records refer to the same money. A payout run (one batch of payouts to service providers)
 * can appear on a statement as one sum, with the id `{run}`, or as separate payouts, with the ids `{run}/{provider}`.
 * If some payouts are made by hand, the others are grouped under the SEPA file's id, `{run}/sepa`.
 */
export const isSameRecordedMoney = (a: string, b: string): boolean =>
  a === b || a.startsWith(`${b}/`) || b.startsWith(`${a}/`);

/** Loads the receipts and repayments that managers have recorded as a transfer or a cheque. */
async function loadManualItems(
  tx: AccountsTx,
  buildingId: string,
  days: DayRange,
  withConfirmed: boolean,
): Promise<Candidate[]> {
  const manualItems = await items(tx)
    .find({
      buildingId,
      isManual: true,
      way: { $in: ["transfer", "cheque"] },
      day: days,
      // A receipt whose credit was returned later was still outstanding until the day of that credit.
      ...(withConfirmed
        ? { $or: [{ takenBack: 0 }, { returnedOn: { $exists: true } }] }
        : { transferId: null, takenBack: 0 }),
    })
    .toArray();
  if (manualItems.length === 0) return [];
  const payers = await accounts(tx)
    .find({ _id: { $in: manualItems.map(({ accountId }) => accountId) } })
    .toArray();
  const payersById = new Map(payers.map((payer) => [payer._id, payer]));
  const allocationsByItem = Map.groupBy(
    await allocations(tx)
      .find({ itemId: { $in: manualItems.map(({ _id }) => _id) } })
      .toArray(),
    ({ itemId }) => itemId,
  );
  return manualItems.map((item) => {
    const { _id: id, accountId, currency, day } = item;
    const { name = "", ibans = [] } = payersById.get(accountId) ?? {};
    return {
      id,
      kind: item.side === "credit" ? "receipt" : "repayment",
      accountId,
      name,
      amount: toSignedAmount(item),
      currency,
      day,
      partyName: name,
      ibans,
      invoiceIds: (allocationsByItem.get(id) ?? []).flatMap(({ target }) =>
        target.type === "invoice" ? target.id : [],
      ),
      isCheque: item.way === "cheque",
      enteredAt: item.createdAt,
    };
  });
}

/** Loads the payouts to service providers, and the refunds that an operator has paid from the bank account. */
async function loadPayoutsAndRefunds(
  tx: AccountsTx,
  { _id: buildingId, house }: SettingsDoc,
  days: DayRange,
): Promise<Candidate[]> {
  // The range is a day wider at both ends, because the days are local.
  const times = {
    $gte: new Date(Date.parse(days.$gte) - DAY_MS),
    $lt: new Date(Date.parse(days.$lt) + DAY_MS),
  };
  const runs = await payoutRuns(tx).find({ buildingId, createdAt: times }).toArray();
  const refunds = await postings(tx)
    .find({
      cause: { $regex: "^refund\\.paid_otherwise/" },
      account: bank(buildingId),
      at: times,
    })
    .toArray();
  const describe = (kind: Candidate["kind"], currency: string, enteredAt: Date) => ({
    kind,
    accountId: null,
    name: null,
    currency,
    day: toLocalDay(enteredAt, house.timeZone),
    enteredAt,
  });
  return [
    ...runs.flatMap(({ _id, payouts, amount, currency, createdAt }): Candidate[] => {
      const run = describe("payout", currency, createdAt);
      const filePayouts = payouts.filter(({ isByHand }) => !isByHand);
      const fileId = filePayouts.length < payouts.length ? `${_id}/sepa` : _id;
      const totals = new Map<string, number>();
      if (payouts.length > 1) totals.set(_id, amount);
      if (filePayouts.length > 1) totals.set(fileId, sumPayouts(filePayouts));
      return [
        ...payouts.map(({ providerId, holder, iban, amount, isByHand }) => ({
          ...run,
          id: `${isByHand ? _id : fileId}/${providerId}`,
          name: holder,
          amount: -amount,
          partyName: holder,
          ibans: [iban],
        })),
        ...[...totals].map(([id, sum]) => ({ ...run, id, amount: -sum, isTotal: true })),
      ];
    }),
    ...refunds.map(({ entryId: id, amount, currency, at, name }) => ({
      ...describe("refund", currency, at),
      id,
      amount,
      ...(name && { name, partyName: name }),
    })),
  ];
}

async function describeBills(tx: AccountsTx, bills: BillDoc[]): Promise<OpenBill[]> {
  const getPayee = await loadPayees(tx, bills);
  return bills.map((bill) => {
    const payee = getPayee(bill);
    return {
      id: bill._id,
      kind: "bill",
      accountId: null,
      name: bill.title,
      amount: -(bill.paidAmount ?? bill.amount),
      currency: bill.currency,
      day: bill.paidOn ?? bill.costOn,
      reference: bill.reference,
      ...(payee && { partyName: payee.holder, ibans: [payee.iban] }),
      ...(!bill.paidOn && { from: bill.orderedOn }),
      enteredAt: bill.updatedAt,
      bill,
    };
  });
}

export const loadOpenBills = async (
  tx: AccountsTx,
  buildingId: string,
): Promise<OpenBill[]> =>
  describeBills(
    tx,
    await jobBills(tx)
      .find({ buildingId, status: "open" }, { sort: { _id: 1 } })
      .toArray(),
  );

/**
 * Loads the building's outstanding records, the oldest first. A building without statements has none.
 * @param withConfirmed if true, the confirmed records are included, with the day of their transfer in `confirmedOn`
 */
export async function loadOutstandingRecords(
  tx: AccountsTx,
  settings: SettingsDoc,
  { withConfirmed = false } = {},
): Promise<Candidate[]> {
  const { _id: buildingId } = settings;
  const firstTransfer = await transfers(tx).findOne({ buildingId }, { sort: { day: 1 } });
  if (!firstTransfer) return [];
  const { opening } = (await bankAccounts(tx).findOne({ _id: buildingId })) ?? {};
  const { day: firstDay } = opening ?? firstTransfer;
  const days = { ...ALL_DAYS, $gte: addDays(firstDay, -IN_TRANSIT_DAYS) };
  return (await loadRecords(tx, settings, days, withConfirmed)).map((record) =>
    record.day < firstDay
      ? {
          ...record,
          to: addDays(record.day, IN_TRANSIT_DAYS),
          isInOpening: Boolean(opening) && !record.confirmedOn,
        }
      : record,
  );
}

/** Loads the records from before the bank account's first day, including the confirmed ones. */
export async function loadEarlyRecords(
  tx: Tx<"billing">,
  buildingId: string,
  { day: firstDay }: { day: string },
): Promise<Candidate[]> {
  const settings = await findSettings(tx, buildingId);
  const records = await loadRecords(tx, settings, { ...ALL_DAYS, $lt: firstDay }, true);
  return records.filter(({ day }) => day < firstDay);
}

async function loadRecords(
  tx: AccountsTx,
  settings: SettingsDoc,
  days: DayRange,
  withConfirmed: boolean,
): Promise<Candidate[]> {
  const { _id: buildingId } = settings;
  const paidBills = await jobBills(tx)
    .find({ buildingId, status: "paid", paidOn: days })
    .toArray();
  const records = [
    ...(await loadManualItems(tx, buildingId, days, withConfirmed)),
    ...(await loadPayoutsAndRefunds(tx, settings, days)),
    ...(await describeBills(tx, paidBills)),
  ];
  if (records.length === 0) return [];
  const confirmingTransfers = await transfers(tx)
    .find(
      { confirms: { $in: records.map(({ id }) => id) } },
      { projection: { confirms: 1, day: 1 } },
    )
    .toArray();
  const getRootId = ({ id }: { id: string }) => id.split("/")[0];
  const confirmations = Map.groupBy(
    confirmingTransfers.flatMap(({ confirms = [], day }) =>
      confirms.map((id) => ({ id, day })),
    ),
    getRootId,
  );
  return records
    .map((record): Candidate => {
      const confirmation = confirmations
        .get(getRootId(record))
        ?.find(({ id }) => isSameRecordedMoney(id, record.id));
      return confirmation ? { ...record, confirmedOn: confirmation.day } : record;
    })
    .filter(({ confirmedOn }) => withConfirmed || !confirmedOn)
    .sort((a, b) => a.day.localeCompare(b.day));
}

/**
 * Returns a function that tells whether one of these transfers can be meant for a candidate. The reference of a bill
 * that still awaits its debit, or of another building's bill, decides alone, because a firm's bills often have the same
 * amount. Any other reference may be mistyped or left over from a template, and so doesn't count.
 * @param buildingIds the building's id, followed by those of the buildings that share its bank account
 */
export async function loadReferenceCheck(
  tx: AccountsTx,
  [buildingId = "", ...neighbourIds]: readonly string[],
  bankTransfers: readonly TransferDoc[],
  records: readonly Candidate[],
): Promise<(transfer: TransferDoc, candidate: Candidate) => boolean> {
  const referencesById = new Map(
    bankTransfers.map(({ _id, text }) => [_id, listBillReferences(text)]),
  );
  const $in = [...referencesById.values()].flat();
  const $or = [
    { buildingId, status: { $ne: "paid" as const } },
    { buildingId: { $in: neighbourIds } },
  ];
  const bills =
    $in.length > 0 ? await jobBills(tx).find({ reference: { $in }, $or }).toArray() : [];
  const knownReferences = new Set([...bills, ...records].map((bill) => bill.reference));
  return ({ _id }, { reference = "" }) => {
    const references = referencesById.get(_id) ?? [];
    return (
      references.includes(reference) ||
      !references.some((other) => knownReferences.has(other))
    );
  };
}
