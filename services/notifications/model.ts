/** The stored form of notifications and deliveries, and their form in API responses. */

import { viewOf } from "#shared/view";
import type { Channel, ExternalChannel } from "./channels/schemas.ts";
import { DeliverySchema } from "./schemas.ts";
import type { NotificationStatus } from "./states.ts";
import { render } from "./templates/render.ts";
import {
  ALERT_TEMPLATES,
  TEMPLATE_NAMES,
  TEMPLATES,
  type Template,
} from "./templates/templates.ts";

/**
 * The object that a notification is about, such as a ticket. A client opens it when the user selects the notification.
 */
export interface NotificationSubject {
  type: string;
  id: string;
}

/** Says who has written one of a notification's variables. It is erased if that user deletes their account. */
export interface VariableAuthor {
  userId: string;
  variable: "title" | "reason";
}

export interface NotificationDoc {
  _id: string;
  /**
   * Combines the causing event, the user and the channel. A unique index on this key keeps anybody from being notified
   * twice.
   */
  key: string;
  userId: string;
  channel: Channel;
  template: Template;
  /**
   * The values for the template. An in-app notification keeps them, because it is rendered whenever it is read. For
   * e-mail, SMS and push they are deleted after sending.
   */
  variables?: object;
  subject?: NotificationSubject | null;
  /**
   * The id of another user whose name or text is in `variables`. The name and text are erased if that user deletes
   * their account.
   */
  namedId?: string | null;
  /** It is absent if the notification quotes no title or reason. */
  authors?: VariableAuthor[];
  /**
   * Set if the notification is a broadcast to a building. It is not sent if the recipient has left that building by
   * then.
   */
  buildingId?: string;
  /** The id of the building whose name and logo the e-mail shows. */
  houseId?: string;
  /** The id of the comment that the notification is about. */
  commentId?: string;
  /** The id of the chat message that the notification is about. */
  messageId?: string;
  /**
   * Set if the notification is hidden from its recipient. This happens, for example, if the post or message that it
   * quotes was hidden, or if the recipient may no longer read what it is about.
   */
  blank?: true;
  causeEventId: string;
  status: NotificationStatus;
  /**
   * Set if the e-mail is sent as part of a digest, which combines several e-mails. It is the time at which that digest
   * is due.
   */
  digestAt?: Date;
  /**
   * The addresses that have already received the notification, such as one of several push devices. A retry skips them.
   */
  reached?: string[];
  readAt: Date | null;
  /** When a command last returned the text. Its response may be stored for a day, so an erasure must find it. */
  returnedAt?: Date;
  /**
   * Set if the notification was marked as read only because its comment was hidden or removed. It becomes unread again
   * if the comment is restored.
   */
  wasUnread?: true;
  createdAt: Date;
  /** When an in-app notification was created, or last marked as read or unread. */
  updatedAt?: Date;
  /** When the notification was sent, failed or was dropped. It is null while the notification is queued. */
  settledAt: Date | null;
}

/**
 * Returns the unique key of a notification.
 * @param causeId the id of the causing event, or an id that several events share so that they notify a user only once
 */
export const buildNotificationKey = (
  causeId: string,
  userId: string,
  channel: Channel,
): string => `${causeId}/${userId}/${channel}`;

/** A message that was stored instead of sent, because its channel has no provider configured. */
export interface DeliveryDoc {
  _id: string;
  notificationId: string;
  userId?: string;
  namedId?: string | string[] | null;
  channel: ExternalChannel;
  to: string;
  subject: string;
  text: string;
  senderName?: string | null;
  unsubscribeUrl?: string | null;
  at: Date;
}

/** The reader's language and time zone. */
export interface ReaderLocale {
  locale: string;
  timeZone: string;
}

/**
 * Matches the in-app notifications of a user that this node can render. During an upgrade, a node of a later release may
 * have stored one with a new template, which stays unread until such a node shows it.
 */
export const buildInAppFilter = (userId: string) =>
  ({ userId, channel: "in_app", template: { $in: TEMPLATE_NAMES } }) as const;

export const viewNotification =
  ({ locale, timeZone }: ReaderLocale) =>
  (doc: NotificationDoc) => {
    const { title, body } = doc.variables
      ? render(doc.template, "in_app", doc.variables as never, locale, timeZone)
      : { title: "", body: "" };
    return {
      id: doc._id,
      type: TEMPLATES[doc.template].topic,
      template: doc.template,
      title,
      body,
      subject: doc.subject ?? null,
      ...(ALERT_TEMPLATES.includes(doc.template) && { isAlert: true }),
      causeEventId: doc.causeEventId,
      readAt: doc.readAt?.toISOString() ?? null,
      createdAt: doc.createdAt.toISOString(),
    };
  };

export const viewDelivery = viewOf(DeliverySchema, (doc: DeliveryDoc) => ({
  senderName: doc.senderName ?? null,
  unsubscribeUrl: doc.unsubscribeUrl ?? null,
}));
