/**
 * Erases a person's data. Their addresses, devices, preferences and notifications are deleted, and their name and texts
 * are removed from other people's notifications.
 */

import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { DAY_MS, earlier, inChunks } from "#backbone/basics";
import {
  blankAnswersWith,
  defineSecondErasureJob,
  type SessionCollection,
} from "#backbone/support";
import { failures } from "../delivery/failures.ts";
import type { NotificationDoc } from "../model.ts";
import {
  deliveries,
  notifications,
  pushSubscriptions,
  userPreferences,
} from "../repository.ts";
import { withdrawRequest } from "../withdrawal/requests.ts";
import { loadManagerLookup, residents, roles } from "./directory.ts";

export const secondErasureJob = defineSecondErasureJob<"notifications">(forgetPerson);

/**
 * Deletes a user's notifications, stored messages, preferences, devices, residencies and roles. It also removes their
 * name and texts from other people's notifications. Their document in `people` is left as it is.
 * @param email finds the records that have only an address and no user id, such as deliveries of earlier releases
 */
export async function forgetPerson(
  tx: Tx<"notifications">,
  userId: string,
  email = "",
): Promise<void> {
  await notifications(tx).deleteMany({ userId });
  await eraseStoredResponses(tx, userId);
  await withdrawRequest(tx, "partner_to_decide", { userId });
  await anonymizeMentions(notifications(tx), userId);
  await eraseQuotedTexts(tx, userId);
  const addressFilters = email === "" ? [] : [{ to: email }];
  await deliveries(tx).deleteMany({
    $or: [{ userId }, { namedId: userId }, ...addressFilters],
  });
  const addressFailureFilter: object = { recipientId: null, "job.data.address": email };
  await failures(tx).deleteMany({ $or: [{ recipientId: userId }, addressFailureFilter] });
  await userPreferences(tx).deleteMany({ _id: userId });
  await pushSubscriptions(tx).deleteMany({ userId });
  await residents(tx).deleteMany({ userId });
  await roles(tx).deleteMany({ userId });
}

/** Erases the stored responses that show a notification about the user. They have the user's name, but not their id. */
async function eraseStoredResponses(
  tx: Tx<"notifications">,
  userId: string,
): Promise<void> {
  const filter: object = {
    $or: [{ namedId: userId }, { "authors.userId": userId }],
    returnedAt: { $gt: earlier(tx.now, 2 * DAY_MS) },
  };
  const ids = (await notifications(tx).distinct("_id", filter)) as string[];
  if (ids.length > 0) await blankAnswersWith(tx, userId, ids);
}

/** Erases the titles and reasons that a user has written from all notifications, and deletes their stored messages. */
export async function eraseQuotedTexts(
  source: Db | Tx<"notifications">,
  userId: string,
): Promise<void> {
  // The methods that are used here work in the same way inside and outside of a transaction.
  const [collection, messages] = [notifications(source as Db), deliveries(source as Db)];
  const byAuthor = { "authors.userId": userId };
  const docs = await collection.find(byAuthor, { projection: { _id: 1 } }).toArray();
  for await (const chunk of inChunks(docs))
    await messages.deleteMany({ notificationId: { $in: chunk.map(({ _id }) => _id) } });
  for (const [variable, blank] of Object.entries({ title: "", reason: null }))
    await collection.updateMany(
      { authors: { $elemMatch: { userId, variable } }, variables: { $exists: true } },
      { $set: { [`variables.${variable}`]: blank } },
    );
  await collection.updateMany(byAuthor, { $pull: { authors: { userId } } });
}

/** Removes a user's name and texts from other people's notifications, including notifications that are already hidden. */
async function anonymizeMentions(
  notifications: SessionCollection<NotificationDoc>,
  userId: string,
): Promise<void> {
  const updateMentions = (filter: object, fields: object) => {
    const mentionFilter: object = { namedId: userId, ...filter };
    return notifications.updateMany(mentionFilter, { $set: fields });
  };
  const blankTitle = { "variables.title": "", blank: true };
  await updateMentions(
    { "variables.name": { $exists: false }, "variables.title": { $exists: true } },
    blankTitle,
  );
  await updateMentions({ "variables.text": { $exists: true } }, { "variables.text": "" });
  await updateMentions(
    { "variables.name": { $exists: true } },
    { "variables.name": null },
  );
  await updateMentions({}, { namedId: null });
}

/**
 * Removes a marketplace provider's name from the notifications that ask managers to review the provider's application.
 */
export async function forgetProvider(
  tx: Tx<"notifications">,
  providerId: string,
  buildingIds: readonly string[],
): Promise<void> {
  const getManagers = await loadManagerLookup(tx, buildingIds);
  const applicationFilter: object = {
    userId: { $in: buildingIds.flatMap((id) => getManagers(id)) },
    template: "provider_to_review",
    "subject.id": providerId,
  };
  const ids = (await notifications(tx).find(applicationFilter).toArray()).map(
    ({ _id }) => _id,
  );
  const clearedName: object = { "variables.name": null };
  await notifications(tx).updateMany(
    { _id: { $in: ids }, variables: { $exists: true } },
    { $set: clearedName },
  );
  await deliveries(tx).deleteMany({ notificationId: { $in: ids } });
}
