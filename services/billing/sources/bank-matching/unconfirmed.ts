/**
 * Finds the transfers that an outstanding record or an open bill is likely to be. If such a transfer is booked
 * already, the books have its money twice.
 */
import { setImmediate } from "node:timers/promises";
import type { Static } from "typebox";
import type { Tx } from "#backbone";
import type { UnconfirmedSchema } from "../../documents/bank-files/contract.ts";
import {
  isQuestioned,
  type TransferDoc,
  viewTransfer,
} from "../../documents/bank-files/model.ts";
import { transfers } from "../../documents/bank-files/repository.ts";
import {
  loadBuildingsWithSameIban,
  loadCopies,
  type NeighbourBuilding,
} from "../../documents/bank-files/shared-account.ts";
import { addDays, toUtcDay } from "../../documents/basics/days.ts";
import type { SettingsDoc } from "../../documents/invoices/settings.ts";
import { loadUnusedAmounts } from "../job-bills/unused-debits.ts";
import {
  compare,
  countDaysApart,
  hasSameDirection,
  SAME_PAYMENT_DAYS,
} from "./compare.ts";
import {
  type Candidate,
  isSameRecordedMoney,
  loadOpenBills,
  loadOutstandingRecords,
  loadReferenceCheck,
  viewRecord,
} from "./outstanding.ts";
import { MAX_DIFFERENCES } from "./reconcile.ts";

const MAX_LIKELY_TRANSFERS = 3;
/** A transfer that was already imported, and is older than a record by more days than this, is usually last month's. */
const SAME_MONTH_DAYS = 25;

/** Returns the day and the time of import, of which a transfer must reach one unless it has the candidate's amount. */
function getBounds({ day, from, bill, enteredAt }: Candidate) {
  const [monthStart = ""] = [addDays(day, -SAME_MONTH_DAYS), bill?.orderedOn].sort();
  return { day: from ?? monthStart, createdAt: enteredAt };
}

/** Returns whether a manager has said what the transfer is, at a time when the candidate could have been the answer. */
function isAnswered(transfer: TransferDoc, { enteredAt, bill }: Candidate): boolean {
  const { updatedAt } = transfer;
  return (
    updatedAt >= enteredAt || (bill !== undefined && toUtcDay(updatedAt) > bill.costOn)
  );
}

function isLikely(transfer: TransferDoc, candidate: Candidate): boolean {
  const { status, amount, day, parts = [] } = transfer;
  // Neighbours pay equal fees, so a transfer that is booked on a payer can only be that payer's record.
  if (status === "matched")
    return (
      hasSameDirection(transfer, candidate) &&
      day <= (candidate.to ?? day) &&
      amount === candidate.amount &&
      parts.some(({ accountId }) => accountId === candidate.accountId)
    );
  return compare(transfer, candidate) !== "other";
}

/**
 * Loads the transfers that can still be one of the candidates.
 * @returns also those among them about which a manager has decided that they are other money
 */
async function loadUnlinkedTransfers(
  tx: Tx<"billing">,
  buildingId: string,
  neighbours: readonly NeighbourBuilding[],
  candidates: readonly Candidate[],
): Promise<{ unlinkedTransfers: TransferDoc[]; decidedTransfers: Set<TransferDoc> }> {
  const bounds = candidates.map(getBounds);
  const [firstDay = ""] = bounds.map(({ day }) => day).sort();
  const firstTime = new Date(Math.min(...bounds.map(({ createdAt }) => +createdAt)));
  const amount = { $nin: candidates.map((candidate) => candidate.amount) };
  const storedTransfers = await transfers(tx)
    .find({
      buildingId,
      $nor: [{ day: { $lt: firstDay }, createdAt: { $lt: firstTime }, amount }],
      payoutId: { $exists: false },
      $or: [
        { status: { $in: ["open", "outgoing"] } },
        { status: "ignored", held: { $ne: "elsewhere" } },
        {
          status: "matched",
          "parts.accountId": {
            $in: candidates.flatMap(({ accountId }) => accountId ?? []),
          },
          "confirms.0": { $exists: false },
          pairId: null,
        },
      ],
    })
    .toArray();
  const expenses = storedTransfers.filter(({ status }) => status === "outgoing");
  const listCopies = await loadCopies(tx, neighbours, expenses);
  const getUnused = await loadUnusedAmounts(tx, expenses, listCopies);
  const isDecided = (transfer: TransferDoc): boolean => {
    const { status, amount, isSeparate } = transfer;
    // A debit that has paid one bill may pay another with its rest.
    const hasRest = status === "outgoing" && getUnused(transfer) < -amount;
    return status !== "open" && (isSeparate || (isQuestioned(transfer) && !hasRest));
  };
  return {
    unlinkedTransfers: storedTransfers.filter(
      (transfer) =>
        transfer.status !== "outgoing" ||
        (getUnused(transfer) > 0 && !listCopies(transfer).some(({ pairId }) => pairId)),
    ),
    decidedTransfers: new Set(storedTransfers.filter(isDecided)),
  };
}

/**
 * Lists the outstanding records up to `until`, each with its likely transfers. An open bill, a later record or one
 * that the opening balance contains is listed only if it has a likely transfer. The lines with likely transfers come first.
 */
export async function listUnconfirmed(
  tx: Tx<"billing">,
  settings: SettingsDoc,
  until: string,
): Promise<Static<typeof UnconfirmedSchema>[]> {
  const records = await loadOutstandingRecords(tx, settings);
  const openBills = new Set<Candidate>(await loadOpenBills(tx, settings._id));
  const candidates = [...records, ...openBills];
  if (candidates.length === 0) return [];
  const { _id: buildingId } = settings;
  const neighbours = await loadBuildingsWithSameIban(tx, settings);
  const { unlinkedTransfers, decidedTransfers } = await loadUnlinkedTransfers(
    tx,
    buildingId,
    neighbours,
    candidates,
  );
  const lastTransfer = await transfers(tx).findOne({ buildingId }, { sort: { day: -1 } });
  const buildingIds = [buildingId, ...neighbours.map(({ _id }) => _id)];
  const canBeMeant = await loadReferenceCheck(
    tx,
    buildingIds,
    unlinkedTransfers,
    records,
  );
  const { totals = [], singles = [] } = Object.groupBy(candidates, ({ isTotal }) =>
    isTotal ? "totals" : "singles",
  );
  const lines: Static<typeof UnconfirmedSchema>[] = [];
  for (const candidate of singles) {
    // Comparing names with a year's transfers takes a while, so other requests get a turn.
    await setImmediate();
    const bounds = getBounds(candidate);
    const forms = [
      candidate,
      ...totals.filter(({ id }) => isSameRecordedMoney(id, candidate.id)),
    ];
    // Last month's fee has the same amount, so a payer's older transfer counts only once the record is overdue.
    const isOverdue =
      (lastTransfer?.day ?? "") > addDays(candidate.day, SAME_PAYMENT_DAYS);
    const likelyTransfers = unlinkedTransfers
      .filter(
        ({ day, createdAt, amount, status }) =>
          day >= bounds.day ||
          createdAt >= bounds.createdAt ||
          (forms.some((form) => form.amount === amount) &&
            (status !== "matched" || isOverdue)),
      )
      .filter(
        (transfer) =>
          !(decidedTransfers.has(transfer) && isAnswered(transfer, candidate)),
      )
      .filter(({ day }) => day <= until || candidate.day <= until)
      .filter((transfer) => canBeMeant(transfer, candidate))
      .filter((transfer) => forms.some((form) => isLikely(transfer, form)))
      .sort((a, b) => countDaysApart(a, candidate) - countDaysApart(b, candidate));
    if (
      likelyTransfers.length > 0 ||
      (!openBills.has(candidate) && !candidate.isInOpening && candidate.day <= until)
    )
      lines.push({
        record: viewRecord(candidate),
        isOpenBill: openBills.has(candidate),
        transfers: likelyTransfers.slice(0, MAX_LIKELY_TRANSFERS).map(viewTransfer),
      });
  }
  const hasTransfers = (line: (typeof lines)[number]) =>
    Number(line.transfers.length > 0);
  return lines
    .sort((a, b) => hasTransfers(b) - hasTransfers(a))
    .slice(0, MAX_DIFFERENCES);
}
