/**
 * Stores the closed accounting periods. Reading the last closed day can't prevent a posting into a period that is
 * closed concurrently, because a transaction reads a snapshot. So a transaction that posts writes one of the
 * building's lock documents, and a close writes all of them, which makes one of the two transactions conflict and
 * retry. There are several lock documents, so that postings seldom conflict with each other.
 */
import type { Db } from "mongodb";
import type { Static } from "typebox";
import type { Tx } from "#backbone";
import type { ResourceDoc } from "#shared/fields";
import { declareCollection } from "#shared/mongo/collection";
import { forgetReads, readOnce } from "../../documents/basics/read-once.ts";
import { loadSettings, readSettings } from "../../documents/invoices/repository.ts";
import type { SettingsDoc } from "../../documents/invoices/settings.ts";
import { SLOT_COUNT } from "./balances.ts";
import type { Calendar } from "./calendar.ts";
import type { MisdatedSchema } from "./schemas.ts";

export interface PeriodDoc extends ResourceDoc {
  buildingId: string;
  /**
   * `from` and `until` are the first and the last day of the period. `from` is null in a building's first period, which
   * covers all days up to `until`.
   */
  from: string | null;
  until: string;
  /** The building's own numbers for the ledger accounts, as they were set when the period was closed. */
  accountNumbers: Record<string, string>;
  misdated?: Static<typeof MisdatedSchema>;
}

interface PeriodLockDoc {
  /** The id has the form `{building}/{slot}`. */
  _id: string;
  closedUntil?: string;
  /**
   * A counter whose value doesn't matter. A transaction that posts increments it, to cause a write conflict with
   * one that is closing a period at the same time.
   */
  passes: number;
}

export const periods = declareCollection<PeriodDoc>("periods");
const periodLocks = declareCollection<PeriodLockDoc>("period_gates");

export async function ensurePeriodIndexes(db: Db): Promise<void> {
  await periods(db).createIndexes([
    { key: { buildingId: 1, until: 1 }, unique: true },
    { key: { buildingId: 1, _id: -1 } },
  ]);
}

const buildCalendar = (
  settings: SettingsDoc | null,
  lock: PeriodLockDoc | null,
): Calendar => ({
  timeZone: settings?.house.timeZone ?? "UTC",
  closedUntil: lock?.closedUntil ?? null,
});

/**
 * Returns the building's time zone and the last day of its closed accounting periods. It also writes a lock document,
 * so that no further period can be closed until this transaction has ended.
 */
export async function lockCalendar(
  tx: Pick<Tx<"billing">, "collection">,
  buildingId: string,
  slot: number,
): Promise<Calendar> {
  const lock = await readOnce(tx, `calendar/${buildingId}`, () =>
    periodLocks(tx).findOneAndUpdate(
      { _id: `${buildingId}/${slot}` },
      { $inc: { passes: 1 } },
      { upsert: true },
    ),
  );
  return buildCalendar(await loadSettings(tx, buildingId), lock);
}

export const readCalendar = async (db: Db, buildingId: string): Promise<Calendar> =>
  buildCalendar(
    await readSettings(db, buildingId),
    await periodLocks(db).findOne({ _id: `${buildingId}/0` }),
  );

export async function savePeriod(tx: Tx<"billing">, period: PeriodDoc): Promise<void> {
  forgetReads(tx);
  await periodLocks(tx).bulkWrite(
    Array.from({ length: SLOT_COUNT }, (_, slot) => ({
      updateOne: {
        filter: { _id: `${period.buildingId}/${slot}` },
        update: { $set: { closedUntil: period.until } },
        upsert: true,
      },
    })),
  );
  await periods(tx).insertOne(period);
}

/** Returns the calendars of several buildings, in the order of `buildingIds`. */
export async function readCalendars(
  db: Db,
  buildingIds: readonly string[],
  settings: readonly SettingsDoc[],
): Promise<(Calendar & { id: string })[]> {
  const locks = await periodLocks(db)
    .find({ _id: { $in: buildingIds.map((id) => `${id}/0`) } })
    .toArray();
  return buildingIds.map((id) => ({
    id,
    ...buildCalendar(
      settings.find(({ _id }) => _id === id) ?? null,
      locks.find(({ _id }) => _id === `${id}/0`) ?? null,
    ),
  }));
}
