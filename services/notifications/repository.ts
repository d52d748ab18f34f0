import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { checkVersion } from "#backbone/basics";
import { makeIndexes, toTtlSeconds } from "#backbone/support";
import { createIdLoader } from "#shared/mongo/by-id";
import { declareCollection } from "#shared/mongo/collection";
import { revise } from "#shared/revise";
import { PROFILE_CHANNELS } from "./channels/schemas.ts";
import { ensureFailureIndexes } from "./delivery/failures.ts";
import { buildings, ensureDirectoryIndexes } from "./directory/directory.ts";
import type { PersonDoc } from "./directory/people.ts";
import { appearances } from "./mail/appearance.ts";
import type { DeliveryDoc, NotificationDoc, ReaderLocale } from "./model.ts";
import { defaultPreferences, type PreferencesDoc } from "./preferences/preferences.ts";
import type { SubscriptionDoc } from "./preferences/push-subscription.ts";

/**
 * Every stored date is later than this one, so a partial index with `$gt: EPOCH` covers all documents that have the
 * date.
 */
const EPOCH = new Date(0);

export const NOTIFICATIONS = "notifications";
export const PEOPLE = "people";
export const PREFERENCES = "preferences";
export const SUBSCRIPTIONS = "push_subscriptions";

export const notifications = declareCollection<NotificationDoc>(NOTIFICATIONS);
export const people = declareCollection<PersonDoc>(PEOPLE);
export const deliveries = declareCollection<DeliveryDoc>("deliveries");
export const userPreferences = declareCollection<PreferencesDoc>(PREFERENCES);
/**
 * Returns functions that read one document by its `_id`. Reads of jobs that start at the same time are combined into
 * one query.
 */
export const createBatchedReads = (db: Db) => ({
  notification: createIdLoader(notifications(db)),
  person: createIdLoader(people(db)),
  preferences: createIdLoader(userPreferences(db)),
  building: createIdLoader(buildings(db)),
  appearance: createIdLoader(appearances(db)),
});
export type BatchedReads = ReturnType<typeof createBatchedReads>;
export const pushSubscriptions = declareCollection<SubscriptionDoc>(SUBSCRIPTIONS);

export async function ensureIndexes(db: Db, retentionDays: number): Promise<void> {
  const expireAfterSeconds = toTtlSeconds(retentionDays);
  await Promise.all([
    makeIndexes(notifications(db), [
      { key: { key: 1 }, unique: true },
      // Queued notifications have no date in `settledAt`, so they do not expire.
      { key: { settledAt: 1 }, expireAfterSeconds },
      { key: { userId: 1, channel: 1, _id: -1 } },
      {
        name: "unread",
        key: { userId: 1, readAt: 1, _id: -1 },
        partialFilterExpression: { channel: "in_app", readAt: null },
      },
      // `$gt: ""` selects all strings. A filter with `$type` would do the same, but MongoDB would not use that index
      // for queries.
      {
        name: "named",
        key: { namedId: 1 },
        partialFilterExpression: { namedId: { $gt: "" } },
      },
      { name: "authors", key: { "authors.userId": 1 }, sparse: true },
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
        partialFilterExpression: { updatedAt: { $gt: EPOCH } },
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
        partialFilterExpression: { digestAt: { $gt: EPOCH } },
      },
    ]),
    makeIndexes(deliveries(db), [
      { key: { at: 1 }, expireAfterSeconds },
      { key: { to: 1, _id: -1 } },
      // Allows only one stored delivery per notification and address.
      { key: { notificationId: 1, to: 1 }, unique: true },
      { key: { userId: 1, _id: 1 } },
      // Supports listing deliveries by channel. E-mails are left out of the index, because most deliveries are e-mails,
      // so a scan from the newest delivery finds them quickly.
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
    pushSubscriptions(db).createIndexes([
      { key: { userId: 1, _id: 1 } },
      { key: { endpoint: 1 }, unique: true },
    ]),
    makeIndexes(
      people(db),
      PROFILE_CHANNELS.map((channel) => ({
        key: { [`dead.${channel}.at`]: 1 },
        sparse: true,
      })),
    ),
    ensureDirectoryIndexes(db),
    ensureFailureIndexes(db),
  ]);
}

export const findPerson = (tx: Tx<"notifications">, userId: string) =>
  people(tx).findOne({ _id: userId });

/**
 * Loads the users' display names, and returns a lookup by user id. The lookup returns null for an unknown or deleted
 * user.
 */
export async function loadNameLookup(
  tx: Tx<"notifications">,
  userIds: readonly string[],
): Promise<(userId: string) => string | null> {
  const docs = await people(tx)
    .find({ _id: { $in: [...new Set(userIds)] } }, { projection: { displayName: 1 } })
    .toArray();
  const names = new Map(docs.map(({ _id, displayName }) => [_id, displayName]));
  return (userId) => names.get(userId) || null;
}

/** Loads a user's language and time zone. The defaults are English and UTC. */
export async function loadReaderLocale(db: Db, userId: string): Promise<ReaderLocale> {
  const person = await people(db).findOne(
    { _id: userId },
    { projection: { locale: 1, timeZone: 1 } },
  );
  return { locale: person?.locale ?? "en", timeZone: person?.timeZone ?? "UTC" };
}

type Choices = Pick<PreferencesDoc, "types" | "quietHours" | "digestAt">;

/**
 * Applies `change` to the user's preferences, and stores the result as the next version.
 * @throws VersionMismatchError if `expectedVersion` is given and differs from the stored version
 */
export async function changePreferences(
  tx: Tx<"notifications">,
  userId: string,
  change: (before: PreferencesDoc) => Choices,
  expectedVersion?: number,
): Promise<PreferencesDoc> {
  const collection = userPreferences(tx);
  const before =
    (await collection.findOne({ _id: userId })) ?? defaultPreferences(userId, tx.now);
  checkVersion(before, expectedVersion);
  const next = revise(before, tx.now, { ...change(before) });
  const { _id, ...fields } = next;
  await collection.updateOne({ _id }, { $set: fields }, { upsert: true });
  return next;
}
