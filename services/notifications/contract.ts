import Type from "typebox";
import { pageOf, pagingParams, syncParams } from "#backbone/contracts";
import { type ActionsOf, action, defineContract, type EventsOf } from "#shared/contract";
import {
  byId,
  closed,
  command,
  creation,
  exportPerson,
  Id,
  nullable,
  oneOf,
  Time,
} from "#shared/fields";
import { failedDeliveryActions } from "#shared/operations/failed-deliveries";
import { events } from "./contract-events.ts";
import { metrics } from "./contract-metrics.ts";
import { settings } from "./contract-settings.ts";
import { addressActions } from "./delivery/contract.ts";
import { mailActions } from "./mail/contract.ts";
import {
  DeliverySchema,
  ExternalChannelSchema,
  NotificationSchema,
  Page,
  PreferencesSchema,
  ProfileChannelSchema,
  preferencesParams,
  SubscriptionSchema,
  subscriptionParams,
  UnreadSubjectSchema,
  UnsubscribeToken,
} from "./schemas.ts";
import { notificationStates } from "./states.ts";

const unsubscribeOptions = { access: "public", result: Page } as const;
const UNSUBSCRIBE_PATH = "/notifications/unsubscribe";

export const notifications = defineContract({
  service: "notifications",
  summary: "Sends notifications in the app, by e-mail, text message and push.",
  settings,
  metrics,
  processing: {
    purpose:
      "People are notified of what concerns them, on the channels they have chosen.",
    afterDeletion:
      "In other people's notifications, the titles of the person's quotes and jobs, and the title of a post in whose comments somebody was mentioned. These records stay too, and the title says which one is meant. Without a mail server, e-mails are stored, and keep what they quote from a ticket or invoice that stays. The address is kept until a last e-mail has confirmed the deletion, for at most a day.",
    sentTo: [
      {
        who: "the e-mail provider",
        what: "address, name and text of each message",
        setting: "SMTP_URL",
      },
      {
        who: "Twilio",
        what: "phone number and text of each message",
        setting: "TWILIO_ACCOUNT_SID",
      },
      {
        who: "the push service of each browser",
        what: "encrypted messages that it can't read",
        setting: "VAPID_PUBLIC_KEY",
      },
    ],
    expires: {
      notifications: {
        what: "notifications in the app",
        setting: "NOTIFICATION_RETENTION_DAYS",
      },
      failed_deliveries: {
        what: "records of messages that have failed permanently",
        period: "14 days",
      },
      deliveries: {
        what: "messages that were stored instead of sent",
        setting: "NOTIFICATION_RETENTION_DAYS",
      },
    },
  },
  schemas: {
    Notification: NotificationSchema,
    NotificationPreferences: PreferencesSchema,
    PushSubscription: SubscriptionSchema,
    Delivery: DeliverySchema,
  },
  events,
  whilePaused: "Nobody is notified of anything new, not even of an emergency.",
  consumes: [
    "*.created",
    "*.status_changed",
    "incident.updated",
    "payment.*",
    "resident.verified",
    "residency.waiting",
    "residency.offered",
    "invitation.lapsed",
    "staff_invitation.lapsed",
    "partner_request.created",
    "partner_request.closed",
    "residency.planned",
    "residency.updated",
    "contact.login_deleted",
    "document.revised",
    "document.updated",
    "document.deleted",
    "payer_account.unlinked",
    "resident.unverified",
    "ticket.assigned",
    "ticket.unassigned",
    "ticket.merged",
    "ticket.updated",
    "ticket.danger_reported",
    "ticket.emergency_reported",
    "ticket.escalated",
    "ticket.sla_breached",
    "building.updated",
    "registration.repeated",
    "booking.moved",
    "booking.kept",
    "booking.reopened",
    "booking.offered",
    "booking.cancelled",
    "refund.issued",
    "refund.failed",
    "invoice.overdue",
    "payer_account.reminded",
    "charge_plan.charged",
    "charge_plan.blocked",
    "charge_run.outdated",
    "message.sent",
    "provider_document.expiring",
    "quote.requested",
    "quote.offered",
    "quote.countered",
    "quote.accepted",
    "job.booked",
    "job.move_proposed",
    "job.moved",
    "earning.reduced",
    "user.updated",
    "user.second_factor_changed",
    "user.security_changed",
    "webhook_endpoint.disabled",
    "webhook_endpoint.url_set",
    "bank_account.changed",
    "payout_account.changed",
    "checkup.started",
    "user.role_changed",
    "deputy.updated",
    "deputy.ended",
    "deputy.questioned",
    "booking.leftovers_cancelled",
    "household.left_behind",
    "user.deleted",
  ],
  states: { "a notification": notificationStates },
  actions: {
    list: action({
      summary: "List the caller's notifications, newest first",
      access: "user",
      params: { unread: Type.Optional(Type.Boolean()), ...syncParams, ...pagingParams },
      result: pageOf(NotificationSchema),
      rest: { method: "GET", path: "/notifications" },
    }),
    countUnread: action({
      summary: "Count the caller's unread notifications, up to 999",
      access: "internal",
      params: {},
      result: Type.Object({ notifications: Type.Integer() }),
    }),
    read: action({
      summary: "Mark a notification as read",
      access: "user",
      worksWhenRetired: true,
      params: byId,
      result: NotificationSchema,
      rest: command("/notifications/{id}/read"),
    }),
    readAll: action({
      summary: "Mark all notifications as read",
      access: "user",
      params: {},
      result: Type.Object({ updated: Type.Integer() }),
      rest: command("/notifications/read-all"),
    }),
    listUnreadSubjects: action({
      summary:
        "List the objects about which the caller has unread notifications, except alerts. Only the newest 999 notifications count",
      access: "user",
      params: {},
      result: Type.Object({ items: Type.Array(UnreadSubjectSchema) }),
      rest: { method: "GET", path: "/notifications/unread-subjects" },
    }),
    readSubjects: action({
      summary:
        "Mark the notifications about these objects as read, except alerts. Call it when the user has seen the objects",
      access: "user",
      params: {
        subjects: Type.Array(
          Type.Object(
            { type: Type.String({ maxLength: 40, examples: ["ticket"] }), id: Id },
            closed,
          ),
          { minItems: 1, maxItems: 100 },
        ),
      },
      result: Type.Object({ updated: Type.Integer() }),
      rest: command("/notifications/read-subjects"),
    }),
    getPreferences: action({
      summary:
        "Show the caller's notification preferences: topics, channels and quiet hours",
      access: "user",
      params: {},
      result: PreferencesSchema,
      rest: { method: "GET", path: "/notifications/preferences" },
    }),
    putPreferences: action({
      summary: "Replace all preferences; omitted ones return to their defaults",
      access: "user",
      params: preferencesParams,
      result: PreferencesSchema,
      rest: { method: "PUT", path: "/notifications/preferences" },
    }),
    restoreAddress: action({
      summary:
        "Enable the caller's e-mail address or phone number again, after it was disabled because messages to it failed",
      access: "user",
      params: { channel: ProfileChannelSchema },
      result: PreferencesSchema,
      rest: { ...command("/notifications/addresses/{channel}/restore"), perMinute: 6 },
    }),
    pushKey: action({
      summary: "Return the key with which browsers subscribe (`applicationServerKey`)",
      access: "user",
      params: {},
      result: Type.Object({
        publicKey: Type.Union([Type.String(), Type.Null()], {
          description:
            "The public VAPID key, or null if push messages are not configured.",
        }),
      }),
      rest: { method: "GET", path: "/push-subscriptions/key" },
    }),
    createPushSubscription: action({
      summary:
        "Register a browser for push messages, with the subscription from its Push API",
      access: "user",
      params: subscriptionParams,
      result: SubscriptionSchema,
      rest: creation("/push-subscriptions", "/push-subscriptions", { perMinute: 30 }),
    }),
    listPushSubscriptions: action({
      summary: "List the caller's browsers and devices that receive push messages",
      access: "user",
      params: pagingParams,
      result: pageOf(SubscriptionSchema),
      rest: { method: "GET", path: "/push-subscriptions" },
    }),
    deletePushSubscription: action({
      summary: "Stop push messages to a device",
      access: "user",
      params: byId,
      rest: { method: "DELETE", path: "/push-subscriptions/{id}", status: 204 },
    }),
    showUnsubscribe: action({
      ...unsubscribeOptions,
      summary:
        "Show the confirmation page behind the unsubscribe link; it changes nothing",
      params: { token: UnsubscribeToken },
      rest: {
        method: "GET",
        path: UNSUBSCRIBE_PATH,
        page: { field: "html" },
        perMinute: 60,
      },
    }),
    unsubscribe: action({
      ...unsubscribeOptions,
      summary: "Unsubscribe from the e-mails of one topic with one click (RFC 8058)",
      params: { token: UnsubscribeToken, form: Type.Optional(Type.String()) },
      rest: {
        method: "POST",
        path: UNSUBSCRIBE_PATH,
        query: ["token"],
        page: { field: "html" },
        perMinute: 60,
        textBody: {
          types: ["application/x-www-form-urlencoded", "multipart/form-data"],
          field: "form",
          maxBytes: 2_000,
        },
      },
    }),
    exportPerson: exportPerson({
      notifications: Type.Array(NotificationSchema),
      preferences: PreferencesSchema,
      pushSubscriptions: Type.Array(SubscriptionSchema),
      deliveries: Type.Array(DeliverySchema),
    }),
    ...mailActions,
    ...addressActions,
    ...failedDeliveryActions,
    listBuildingDeliveries: action({
      summary:
        "Show whether announcements and emergencies have reached the people of a building, by person and channel",
      access: "manager",
      params: {
        id: Id,
        postId: Type.Optional(Id),
        status: Type.Optional(oneOf("queued", "sent", "failed", "dropped")),
        ...pagingParams,
      },
      result: pageOf(
        Type.Object({
          id: Id,
          template: Type.String(),
          subject: nullable(Type.Object({ type: Type.String(), id: Type.String() })),
          userId: Id,
          channel: Type.String(),
          status: Type.String(),
          createdAt: Time,
          settledAt: nullable(Time),
        }),
      ),
      rest: { method: "GET", path: "/buildings/{id}/deliveries" },
    }),
    listDeliveries: action({
      summary: "List messages that were stored because no provider is configured",
      access: "admin",
      params: {
        channel: Type.Optional(ExternalChannelSchema),
        to: Type.Optional(Type.String({ maxLength: 1_000 })),
        ...pagingParams,
      },
      result: pageOf(DeliverySchema),
      rest: { method: "GET", path: "/ops/deliveries" },
    }),
  },
});

declare module "#shared/contract" {
  interface EventTypes extends EventsOf<typeof notifications> {}
  interface ActionTypes extends ActionsOf<typeof notifications> {}
}
