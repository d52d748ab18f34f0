/**
 * Deletes a person's addresses, devices, preferences and notifications, and removes them from the notifications of
 * others.
 */

import type { Tx } from "#backbone";
import { defineSecondErasureJob, type SessionCollection } from "#backbone/support";
import { failures } from "../delivery/failures.ts";
import type { NotificationDoc } from "../model.ts";
import {
  deliveries,
  notifications,
  preferencesOf,
  subscriptionsOf,
} from "../repository.ts";
import { managersIn, residents, roles } from "./directory.ts";

export const forget = defineSecondErasureJob<"notifications">(forgetPerson);

/** @param email for deliveries of earlier versions, which only contain the address */
export async function forgetPerson(
  tx: Tx<"notifications">,
  userId: string,
  email = "",
): Promise<void> {
  await notifications(tx).deleteMany({ userId });
  await forgetIn(notifications(tx), userId);
  const to = email === "" ? [] : [{ to: email }];
  await deliveries(tx).deleteMany({ $or: [{ userId }, { namedId: userId }, ...to] });
  const failed: object = { recipientId: null, "job.data.address": email };
  await failures(tx).deleteMany({ $or: [{ recipientId: userId }, failed] });
  await preferencesOf(tx).deleteMany({ _id: userId });
  await subscriptionsOf(tx).deleteMany({ userId });
  await residents(tx).deleteMany({ userId });
  await roles(tx).deleteMany({ userId });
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
  const applications: object = {
    userId: { $in: buildingIds.flatMap((id) => managersAt(id)) },
    template: "provider_to_review",
    "subject.id": providerId,
  };
  const ids = (await notifications(tx).find(applications).toArray()).map(
    ({ _id }) => _id,
  );
  const nameless: object = { "variables.name": null };
  await notifications(tx).updateMany(
    { _id: { $in: ids }, variables: { $exists: true } },
    { $set: nameless },
  );
  await deliveries(tx).deleteMany({ notificationId: { $in: ids } });
}
