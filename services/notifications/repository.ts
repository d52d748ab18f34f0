import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { checkVersion } from "#backbone/basics";
import { dropIndexes, makeIndexes, toTtlSeconds } from "#backbone/support";
import { createIdLoader } from "#shared/mongo/by-id";
import { declareCollection } from "#shared/mongo/collection";
import { revise } from "#shared/revise";
import { PERSONAL } from "./channels/schemas.ts";
import { ensureFailureIndexes } from "./delivery/failures.ts";
import { buildings, ensureDirectoryIndexes } from "./directory/directory.ts";
import type { PersonDoc } from "./directory/people.ts";
import { appearances } from "./mail/appearance.ts";
import type { DeliveryDoc, NotificationDoc, Reading } from "./model.ts";
import { defaultPreferences, type PreferencesDoc } from "./preferences/preferences.ts";
import type { SubscriptionDoc } from "./preferences/push-subscription.ts";

/** Matches every date with an index. */
const EVER = new Date(0);

export const NOTIFICATIONS = "notifications";
export const PEOPLE = "people";
export const PREFERENCES = "preferences";
export const SUBSCRIPTIONS = "push_subscriptions";

export const notifications = declareCollection<NotificationDoc>(NOTIFICATIONS);
export const people = declareCollection<PersonDoc>(PEOPLE);
export const deliveries = declareCollection<DeliveryDoc>("deliveries");
export const preferencesOf = declareCollection<PreferencesDoc>(PREFERENCES);
/** Combines reads by `_id` of jobs that start together. */
export const readsOf = (db: Db) => ({
  notification: createIdLoader(notifications(db)),
  person: createIdLoader(people(db)),
  preferences: createIdLoader(preferencesOf(db)),
  building: createIdLoader(buildings(db)),
  appearance: createIdLoader(appearances(db)),
});
export type Reads = ReturnType<typeof readsOf>;
export const subscriptionsOf = declareCollection<SubscriptionDoc>(SUBSCRIPTIONS);

export async function ensureIndexes(db: Db, days: number): Promise<void> {
  const expireAfterSeconds = toTtlSeconds(days);
  // A notification can have several deliveries, one per device.
  await dropIndexes(deliveries(db), ["notificationId_1", "userId_1"]);
  await dropIndexes(notifications(db), ["namedId_1", "userId_1_digestAt_1"]);
  await Promise.all([
    makeIndexes(notifications(db), [
      { key: { key: 1 }, unique: true },
      // Messages that are waiting to be sent do not have this field, so they do not expire.
      { key: { settledAt: 1 }, expireAfterSeconds },
      { key: { userId: 1, channel: 1, _id: -1 } },
      {
        name: "unread",
        key: { userId: 1, readAt: 1, _id: -1 },
        partialFilterExpression: { channel: "in_app", readAt: null },
      },
      // The filter uses a comparison, because no query uses a partial index with `$type`.
      {
        name: "named",
        key: { namedId: 1 },
        partialFilterExpression: { namedId: { $gt: "" } },
      },
      {
        name: "document",
        key: { "subject.type": 1, "subject.id": 1 },
        partialFilterExpression: { "subject.type": "document" },
      },
      {
        name: "post",
        key: { "subject.id": 1 },
        partialFilterExpression: { "subject.type": "post" },
      },
      {
        name: "changed",
        key: { userId: 1, updatedAt: 1, _id: 1 },
        partialFilterExpression: { updatedAt: { $gt: EVER } },
      },
      {
        name: "building",
        key: { buildingId: 1, _id: -1 },
        partialFilterExpression: { buildingId: { $gt: "" } },
      },
      {
        name: "building_not_sent",
        key: { buildingId: 1, status: 1, _id: -1 },
        partialFilterExpression: {
          buildingId: { $gt: "" },
          status: { $in: ["queued", "failed", "dropped"] },
        },
      },
      {
        name: "comment",
        key: { commentId: 1 },
        partialFilterExpression: { commentId: { $gt: "" } },
      },
      {
        name: "message",
        key: { messageId: 1 },
        partialFilterExpression: { messageId: { $gt: "" } },
      },
      {
        name: "digest",
        key: { userId: 1, digestAt: 1 },
        partialFilterExpression: { digestAt: { $gt: EVER } },
      },
    ]),
    makeIndexes(deliveries(db), [
      { key: { at: 1 }, expireAfterSeconds },
      { key: { to: 1, _id: -1 } },
      // One delivery per address of a notification.
      { key: { notificationId: 1, to: 1 }, unique: true },
      { key: { userId: 1, _id: 1 } },
      // Most are e-mails, which the newest deliveries show soon enough.
      {
        name: "other_channels",
        key: { channel: 1, _id: -1 },
        partialFilterExpression: { channel: { $in: ["sms", "push"] } },
      },
      {
        name: "named",
        key: { namedId: 1 },
        partialFilterExpression: { namedId: { $gt: "" } },
      },
    ]),
    subscriptionsOf(db).createIndexes([
      { key: { userId: 1, _id: 1 } },
      { key: { endpoint: 1 }, unique: true },
    ]),
    makeIndexes(
      people(db),
      PERSONAL.map((channel) => ({ key: { [`dead.${channel}.at`]: 1 }, sparse: true })),
    ),
    ensureDirectoryIndexes(db),
    ensureFailureIndexes(db),
  ]);
}

export const findPerson = (tx: Tx<"notifications">, userId: string) =>
  people(tx).findOne({ _id: userId });

/** null: unknown, or the account was deleted. */
export async function namesOf(
  tx: Tx<"notifications">,
  userIds: readonly string[],
): Promise<(userId: string) => string | null> {
  const found = await people(tx)
    .find({ _id: { $in: [...new Set(userIds)] } }, { projection: { displayName: 1 } })
    .toArray();
  const names = new Map(found.map(({ _id, displayName }) => [_id, displayName]));
  return (userId) => names.get(userId) || null;
}

/** The reader's language and time zone. */
export async function readingOf(db: Db, userId: string): Promise<Reading> {
  const person = await people(db).findOne(
    { _id: userId },
    { projection: { locale: 1, timeZone: 1 } },
  );
  return { locale: person?.locale ?? "en", timeZone: person?.timeZone ?? "UTC" };
}

type Choices = Pick<PreferencesDoc, "types" | "quietHours" | "digestAt">;

/** Reads preferences, lets `change` decide, and writes the next version. @throws VersionMismatchError */
export async function changePreferences(
  tx: Tx<"notifications">,
  userId: string,
  change: (before: PreferencesDoc) => Choices,
  expected?: number,
): Promise<PreferencesDoc> {
  const collection = preferencesOf(tx);
  const before =
    (await collection.findOne({ _id: userId })) ?? defaultPreferences(userId, tx.now);
  checkVersion(before, expected);
  const next = revise(before, tx.now, { ...change(before) });
  const { _id, ...fields } = next;
  await collection.updateOne({ _id }, { $set: fields }, { upsert: true });
  return next;
}
