/**
 * Deletes a person's addresses, devices, preferences and notifications, and removes them from the notifications of
 * others.
 */

import type { Tx } from "#backbone";
import { onceMoreJob, type SessionCollection } from "#backbone/support";
import { FAILURES, type FailureDoc } from "../delivery/failures.ts";
import type { DeliveryDoc, NotificationDoc } from "../model.ts";
import type { PreferencesDoc } from "../preferences/preferences.ts";
import type { SubscriptionDoc } from "../preferences/push-subscription.ts";
import { DELIVERIES, NOTIFICATIONS, PREFERENCES, SUBSCRIPTIONS } from "../repository.ts";
import {
  managersIn,
  RESIDENTS,
  type ResidentDoc,
  ROLES,
  type RoleDoc,
} from "./directory.ts";

export const forget = onceMoreJob<"notifications">(forgetPerson);

/** @param email for deliveries of earlier versions, which only contain the address */
export async function forgetPerson(
  tx: Tx<"notifications">,
  userId: string,
  email = "",
): Promise<void> {
  const notifications = tx.collection<NotificationDoc>(NOTIFICATIONS);
  await notifications.deleteMany({ userId });
  await forgetIn(notifications, userId);
  const to = email === "" ? [] : [{ to: email }];
  await tx
    .collection<DeliveryDoc>(DELIVERIES)
    .deleteMany({ $or: [{ userId }, { namedId: userId }, ...to] });
  const failed: object = { recipientId: null, "job.data.address": email };
  await tx
    .collection<FailureDoc>(FAILURES)
    .deleteMany({ $or: [{ recipientId: userId }, failed] });
  await tx.collection<PreferencesDoc>(PREFERENCES).deleteMany({ _id: userId });
  await tx.collection<SubscriptionDoc>(SUBSCRIPTIONS).deleteMany({ userId });
  await tx.collection<ResidentDoc>(RESIDENTS).deleteMany({ userId });
  await tx.collection<RoleDoc>(ROLES).deleteMany({ userId });
}

/** Removes the person's name and texts from notifications of others, including texts withdrawn since. */
async function forgetIn(
  notifications: SessionCollection<NotificationDoc>,
  userId: string,
): Promise<void> {
  const told = (where: object, what: object) => {
    const named: object = { namedId: userId, ...where };
    return notifications.updateMany(named, { $set: what });
  };
  const untitled = { "variables.title": "", blank: true };
  await told(
    { "variables.name": { $exists: false }, "variables.title": { $exists: true } },
    untitled,
  );
  await told({ "variables.text": { $exists: true } }, { "variables.text": "" });
  await told({ "variables.name": { $exists: true } }, { "variables.name": null });
  await told({}, { namedId: null });
}

/** Applications that an earlier version has passed on do not say whose firm they name. */
export async function forgetProvider(
  tx: Tx<"notifications">,
  providerId: string,
  buildingIds: readonly string[],
): Promise<void> {
  const managersAt = await managersIn(tx, buildingIds);
  const notifications = tx.collection<NotificationDoc>(NOTIFICATIONS);
  const applications: object = {
    userId: { $in: buildingIds.flatMap((id) => managersAt(id)) },
    template: "provider_to_review",
    "subject.id": providerId,
  };
  const ids = (await notifications.find(applications).toArray()).map(({ _id }) => _id);
  const nameless: object = { "variables.name": null };
  await notifications.updateMany(
    { _id: { $in: ids }, variables: { $exists: true } },
    { $set: nameless },
  );
  await tx
    .collection<DeliveryDoc>(DELIVERIES)
    .deleteMany({ notificationId: { $in: ids } });
}
