import { implement } from "#shared/domain/implement";
import { viewDelivery, viewNotification } from "../model.ts";
import { viewSubscription } from "../preferences/push-subscription.ts";
import { reachOf, viewPreferences } from "../preferences/view.ts";
import {
  deliveries,
  notifications,
  preferencesOf,
  subscriptionsOf,
} from "../repository.ts";

const options = { sort: { _id: 1 } } as const;

export const exportPerson = implement(
  "notifications.exportPerson",
  async ({ params: { userId }, store: { db } }) => {
    const [told, preferences, reach, devices, kept] = await Promise.all([
      notifications(db).find({ userId, channel: "in_app" }, options).toArray(),
      preferencesOf(db).findOne({ _id: userId }),
      reachOf(db, userId),
      subscriptionsOf(db).find({ userId }, options).toArray(),
      deliveries(db).find({ userId }, options).toArray(),
    ]);
    return {
      notifications: told.map(
        viewNotification({
          locale: reach.person?.locale ?? "en",
          timeZone: reach.person?.timeZone ?? "UTC",
        }),
      ),
      preferences: viewPreferences(preferences, reach),
      pushSubscriptions: devices.map(viewSubscription),
      deliveries: kept.map(viewDelivery),
    };
  },
);
