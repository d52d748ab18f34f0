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
import { loadBuildingsWithSameIban } from "../../documents/bank-files/shared-account.ts";
import { addDays } from "../../documents/basics/days.ts";
import type { SettingsDoc } from "../../documents/invoices/settings.ts";
import { loadUnusedAmounts } from "../job-bills/settle-manually.ts";
import { compare, countDaysApart, hasSameDirection } from "./compare.ts";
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
/** A transfer that was already imported, and is older than a record by more days than this, is last month's payment. */
const SAME_MONTH_DAYS = 25;

/** Returns the day and the time of import, of which a transfer must reach one to be the candidate. */
const getBounds = ({ day, from, enteredAt }: Candidate) => ({
  day: from ?? addDays(day, -SAME_MONTH_DAYS),
  createdAt: enteredAt,
});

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

/** Loads the transfers that can still be one of the candidates, without those about which a manager has answered. */
async function loadUnlinkedTransfers(
  tx: Tx<"billing">,
  buildingId: string,
  candidates: readonly Candidate[],
): Promise<TransferDoc[]> {
  const bounds = candidates.map(getBounds);
  const [firstDay = ""] = bounds.map(({ day }) => day).sort();
  const firstTime = new Date(Math.min(...bounds.map(({ createdAt }) => +createdAt)));
  const unlinkedTransfers = await transfers(tx)
    .find({
      buildingId,
      $nor: [{ day: { $lt: firstDay }, createdAt: { $lt: firstTime } }],
      isSeparate: { $ne: true },
      payoutId: { $exists: false },
      $or: [
        { status: "open" },
        { status: { $in: ["outgoing", "ignored"] }, held: { $ne: "elsewhere" } },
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
  const getUnused = await loadUnusedAmounts(
    tx,
    unlinkedTransfers.filter(({ status }) => status === "outgoing"),
  );
  return unlinkedTransfers.filter((transfer) => {
    const { status, amount } = transfer;
    const unused = status === "outgoing" ? getUnused(transfer) : -amount;
    // A debit that has paid one bill may pay another with its rest, whatever was answered.
    if (unused !== -amount) return unused > 0;
    return status === "open" || !isQuestioned(transfer);
  });
}

/**
 * Lists the outstanding records up to `until`, each with its likely transfers. An open bill or a later record is listed
 * only if it has a likely transfer.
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
  const unlinkedTransfers = await loadUnlinkedTransfers(tx, settings._id, candidates);
  const buildings = [settings, ...(await loadBuildingsWithSameIban(tx, settings))];
  const buildingIds = buildings.map(({ _id }) => _id);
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
  for (const candidate of singles.slice(-MAX_DIFFERENCES)) {
    // Comparing names with a year's transfers takes a while, so other requests get a turn.
    await setImmediate();
    const bounds = getBounds(candidate);
    const forms = [
      candidate,
      ...totals.filter(({ id }) => isSameRecordedMoney(id, candidate.id)),
    ];
    const likelyTransfers = unlinkedTransfers
      .filter(({ day, createdAt }) => day >= bounds.day || createdAt >= bounds.createdAt)
      .filter(({ day }) => day <= until || candidate.day <= until)
      .filter((transfer) => canBeMeant(transfer, candidate))
      .filter((transfer) => forms.some((form) => isLikely(transfer, form)))
      .sort((a, b) => countDaysApart(a, candidate) - countDaysApart(b, candidate));
    if (
      likelyTransfers.length > 0 ||
      (!openBills.has(candidate) && candidate.day <= until)
    )
      lines.push({
        record: viewRecord(candidate),
        isOpenBill: openBills.has(candidate),
        transfers: likelyTransfers.slice(0, MAX_LIKELY_TRANSFERS).map(viewTransfer),
      });
  }
  return lines;
}
