/** Types and views of notifications. */

import { viewOf } from "#shared/view";
import type { Channel, OutsideChannel } from "./channels/schemas.ts";
import { DeliverySchema } from "./schemas.ts";
import type { NotificationStatus } from "./states.ts";
import { render } from "./templates/render.ts";
import { TEMPLATES, type Template } from "./templates/templates.ts";

/** The object that a client opens. */
export interface Subject {
  type: string;
  id: string;
}

export interface NotificationDoc {
  _id: string;
  /** See `notificationKey`. It has a unique index, so that nobody is notified twice. */
  key: string;
  userId: string;
  channel: Channel;
  template: Template;
  /**
   * Variables of the template. In-app notifications are rendered when they are read. For external messages, the
   * variables are deleted after sending.
   */
  variables?: object;
  /** Rendered by earlier versions. */
  title?: string;
  body?: string;
  subject?: Subject | null;
  /** Another person named in the variables. */
  namedId?: string | null;
  /** Set for notifications to everybody in the building. People who have left before sending do not receive them. */
  buildingId?: string;
  /** The building in whose name an e-mail is sent. */
  houseId?: string;
  /** The comment it is about. */
  commentId?: string;
  /** The message it is about. */
  messageId?: string;
  /** It is not shown: its content was hidden, its author has deleted the account, or its reader has lost the right to it. */
  blank?: true;
  causeEventId: string;
  status: NotificationStatus;
  /** It is included in the digest at that time. */
  digestAt?: Date;
  /** Addresses that have already received it, if there are several. */
  reached?: string[];
  readAt: Date | null;
  /** It counts as read only because its comment is hidden or removed. */
  wasUnread?: true;
  createdAt: Date;
  /** For in-app notifications: time of creation or reading. Absent in older ones. */
  updatedAt?: Date;
  settledAt: Date | null;
}

/** @param causeId of the event, or shared by several events */
export const notificationKey = (
  causeId: string,
  userId: string,
  channel: Channel,
): string => `${causeId}/${userId}/${channel}`;

/** A message stored by a built-in channel instead of being sent. */
export interface DeliveryDoc {
  _id: string;
  notificationId: string;
  userId?: string;
  namedId?: string | null;
  channel: OutsideChannel;
  to: string;
  subject: string;
  text: string;
  senderName?: string | null;
  unsubscribeUrl?: string | null;
  at: Date;
}

/** The reader's language and time zone. */
export interface Reading {
  locale: string;
  timeZone: string;
}

export const viewNotification =
  ({ locale, timeZone }: Reading) =>
  (doc: NotificationDoc) => {
    const { title, body } = doc.variables
      ? render(doc.template, "in_app", doc.variables as never, locale, timeZone)
      : { title: doc.title ?? "", body: doc.body ?? "" };
    return {
      id: doc._id,
      type: TEMPLATES[doc.template].topic,
      template: doc.template,
      title,
      body,
      subject: doc.subject ?? null,
      causeEventId: doc.causeEventId,
      readAt: doc.readAt?.toISOString() ?? null,
      createdAt: doc.createdAt.toISOString(),
    };
  };

export const viewDelivery = viewOf(DeliverySchema, (doc: DeliveryDoc) => ({
  senderName: doc.senderName ?? null,
  unsubscribeUrl: doc.unsubscribeUrl ?? null,
}));
