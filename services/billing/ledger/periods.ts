/**
 * Closed periods. A transaction reads a snapshot, so reading the last closed day would not keep it from posting into a
 * period that is closed meanwhile. Therefore every posting writes one of the building's gates, and closing writes all of
 * them: one of the two conflicts and runs again. There are several, so that postings seldom conflict with each other.
 */
import type { Db } from "mongodb";
import type { Static } from "typebox";
import type { Tx } from "#backbone";
import type { ResourceDoc } from "#shared/fields";
import { declareCollection } from "#shared/mongo/collection";
import { readSettings, settingsOf } from "../invoices/repository.ts";
import type { SettingsDoc } from "../invoices/settings.ts";
import { SLOTS } from "./balances.ts";
import type { Calendar } from "./calendar.ts";
import type { MisdatedSchema } from "./schemas.ts";

export interface PeriodDoc extends ResourceDoc {
  buildingId: string;
  /** Inclusive days. `from` is null in the first period, which covers everything before its end. */
  from: string | null;
  until: string;
  /** As they were set when it was closed. */
  accountNumbers: Record<string, string>;
  misdated?: Static<typeof MisdatedSchema>;
}

interface GateDoc {
  /** `{building}/{slot}` */
  _id: string;
  closedUntil?: string;
  passes: number;
}

export const periods = declareCollection<PeriodDoc>("periods");
const gates = declareCollection<GateDoc>("period_gates");

export async function ensurePeriodIndexes(db: Db): Promise<void> {
  await periods(db).createIndexes([
    { key: { buildingId: 1, until: 1 }, unique: true },
    { key: { buildingId: 1, _id: -1 } },
  ]);
}

const calendarOf = (settings: SettingsDoc | null, gate: GateDoc | null): Calendar => ({
  timeZone: settings?.house.timeZone ?? "UTC",
  closedUntil: gate?.closedUntil ?? null,
});

/** No period of the building is closed between this call and the end of the transaction. */
export async function holdCalendar(
  tx: Pick<Tx<"billing">, "collection">,
  buildingId: string,
  slot: number,
): Promise<Calendar> {
  const gate = await gates(tx).findOneAndUpdate(
    { _id: `${buildingId}/${slot}` },
    { $inc: { passes: 1 } },
    { upsert: true },
  );
  const settings = await settingsOf(tx).findOne({ _id: buildingId });
  return calendarOf(settings, gate);
}

export const readCalendar = async (db: Db, buildingId: string): Promise<Calendar> =>
  calendarOf(
    await readSettings(db, buildingId),
    await gates(db).findOne({ _id: `${buildingId}/0` }),
  );

export async function savePeriod(tx: Tx<"billing">, period: PeriodDoc): Promise<void> {
  await gates(tx).bulkWrite(
    Array.from({ length: SLOTS }, (_, slot) => ({
      updateOne: {
        filter: { _id: `${period.buildingId}/${slot}` },
        update: { $set: { closedUntil: period.until } },
        upsert: true,
      },
    })),
  );
  await periods(tx).insertOne(period);
}
