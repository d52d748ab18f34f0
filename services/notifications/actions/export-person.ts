import { implement } from "#shared/domain/implement";
import { buildInAppFilter, viewDelivery, viewNotification } from "../model.ts";
import { viewSubscription } from "../preferences/push-subscription.ts";
import { loadReachability, viewPreferences } from "../preferences/view.ts";
import {
  deliveries,
  notifications,
  pushSubscriptions,
  userPreferences,
} from "../repository.ts";

const oldestFirst = { sort: { _id: 1 } } as const;

export const exportPerson = implement(
  "notifications.exportPerson",
  async ({ params: { userId }, store: { db } }) => {
    const [inAppNotifications, preferences, reachability, devices, storedDeliveries] =
      await Promise.all([
        notifications(db).find(buildInAppFilter(userId), oldestFirst).toArray(),
        userPreferences(db).findOne({ _id: userId }),
        loadReachability(db, userId),
        pushSubscriptions(db).find({ userId }, oldestFirst).toArray(),
        deliveries(db).find({ userId }, oldestFirst).toArray(),
      ]);
    return {
      notifications: inAppNotifications.map(
        viewNotification({
          locale: reachability.person?.locale ?? "en",
          timeZone: reachability.person?.timeZone ?? "UTC",
        }),
      ),
      preferences: viewPreferences(preferences, reachability),
      pushSubscriptions: devices.map(viewSubscription),
      deliveries: storedDeliveries.map(viewDelivery),
    };
  },
);
