import { dropIndexes, type Migration } from "#backbone/support";
import { buildings } from "../directory/directory.ts";
import { deliveries, notifications, people, pushSubscriptions } from "../repository.ts";

const PROFILE_FIELDS = ["email", "phone", "displayName", "locale", "timeZone"];

/** Adds the fields that the first releases did not store, and drops their indexes. */
export const completeDocuments: Migration = async (db) => {
  const missing = { $exists: false };
  const fieldVersions = Object.fromEntries(
    PROFILE_FIELDS.map((name) => [name, "$version"]),
  );
  await Promise.all([
    buildings(db).updateMany({ version: missing }, { $set: { version: 1 } }),
    people(db).updateMany({ fieldVersions: missing }, [{ $set: { fieldVersions } }]),
    pushSubscriptions(db).updateMany({ registeredAt: missing }, [
      { $set: { registeredAt: "$createdAt" } },
    ]),
    // `notificationId` alone is not unique, because a notification has one delivery per device.
    dropIndexes(deliveries(db), ["notificationId_1", "userId_1"]),
    dropIndexes(notifications(db), ["namedId_1", "userId_1_digestAt_1"]),
  ]);
};
