/** Converts events to stream entries, and decides which users receive each entry. */
import type { Static } from "typebox";
import type { IncomingEvent } from "#backbone";
import type { Audience } from "#shared/access/audience";
import type { EventName, PayloadOf } from "#shared/contract";
import type { StreamEventSchema, Topic } from "./contract.ts";

export type StreamEvent = Static<typeof StreamEventSchema>;

/** A stored change. The gateway sends it to every open stream whose user belongs to the entry's audience. */
export interface Entry extends Audience {
  /** The event for the clients, or null if the entry only reports a change of permissions. */
  event: StreamEvent | null;
  /**
   * The id of a user whose permissions may have changed. That user's open streams must then check the permissions
   * again.
   */
  changedAccessOf: string | null;
}

type ChangeMapper<K extends EventName> = (payload: PayloadOf<K>) => ChangeInfo;
interface ChangeInfo {
  topic: Topic;
  subject: StreamEvent["subject"];
  parent?: StreamEvent["subject"];
  buildingId: string | null;
  version?: number;
  userIds: readonly (string | null)[];
  isForStaff: boolean;
  isWithinBuilding?: true;
}

interface TicketPayload {
  ticketId: string;
  buildingId: string;
  reporterId?: string | null;
  isForCaller?: boolean;
  isHiddenFromReporter?: boolean;
}

/**
 * Returns the audience of a ticket's change or reply: the building's staff, and the reporter if they can read it through
 * the REST API too.
 */
const describeTicketAudience = (payload: TicketPayload) => ({
  topic: "tickets" as const,
  buildingId: payload.buildingId,
  userIds:
    payload.isForCaller || payload.isHiddenFromReporter
      ? []
      : [payload.reporterId ?? null],
  isForStaff: true,
});
const describeTicketChange = (
  payload: TicketPayload & { version: number },
): ChangeInfo => ({
  ...describeTicketAudience(payload),
  subject: { type: "ticket", id: payload.ticketId },
  version: payload.version,
});
const describeBookingChange = (payload: {
  bookingId: string;
  buildingId: string;
  userId: string | null;
  version: number;
}): ChangeInfo => ({
  topic: "bookings",
  subject: { type: "booking", id: payload.bookingId },
  buildingId: payload.buildingId,
  version: payload.version,
  userIds: [payload.userId],
  isForStaff: true,
});

const CHANGE_MAPPERS = {
  "ticket.created": describeTicketChange,
  "ticket.updated": describeTicketChange,
  "ticket.assigned": describeTicketChange,
  "ticket.unassigned": describeTicketChange,
  "ticket.merged": describeTicketChange,
  "ticket.status_changed": describeTicketChange,
  "ticket_comment.created": (payload) => ({
    ...describeTicketAudience(payload),
    subject: { type: "ticket_comment", id: payload.commentId },
    parent: { type: "ticket", id: payload.ticketId },
  }),
  "ticket_photos.created": (payload) => ({
    ...describeTicketAudience(payload),
    subject: { type: "ticket_attachment", id: payload.attachmentId },
    parent: { type: "ticket", id: payload.ticketId },
  }),
  "booking.created": describeBookingChange,
  "booking.status_changed": describeBookingChange,
  "booking.moved": describeBookingChange,
  "booking.cancelled": describeBookingChange,
  "booking.checked_in": describeBookingChange,
  "message.sent": ({
    messageId,
    conversationId,
    buildingId,
    senderId,
    recipientIds,
  }) => ({
    topic: "messages",
    subject: { type: "message", id: messageId },
    parent: { type: "conversation", id: conversationId },
    buildingId,
    userIds: [senderId, ...recipientIds],
    isForStaff: false,
    isWithinBuilding: true,
  }),
} satisfies { [K in EventName]?: ChangeMapper<K> };

/** The events after which a user's permissions may have changed. */
const ACCESS_EVENTS = [
  "user.role_changed",
  "resident.verified",
  "resident.unverified",
  "user.deleted",
] as const;
type AccessEvent = (typeof ACCESS_EVENTS)[number];
export type StreamedEventName =
  keyof typeof CHANGE_MAPPERS | AccessEvent | "notification.sent";

type StreamedEvent = Pick<
  IncomingEvent<StreamedEventName>,
  "eventType" | "payload" | "timestamp"
>;
const isAccessEvent = (type: string): type is AccessEvent =>
  (ACCESS_EVENTS as readonly string[]).includes(type);

/** Converts an event to a stream entry. Returns null if the event is not relevant for streams. */
export function toEntry({ eventType, payload, timestamp }: StreamedEvent): Entry | null {
  if (isAccessEvent(eventType)) {
    const { userId } = payload as PayloadOf<AccessEvent>;
    return { event: null, audience: [], within: null, changedAccessOf: userId };
  }
  const change =
    eventType === "notification.sent"
      ? describeNotification(payload as never)
      : describeChange(eventType, payload);
  if (!change) return null;
  const {
    topic,
    subject,
    parent = null,
    buildingId,
    version = null,
    userIds,
    isForStaff,
    isWithinBuilding,
  } = change;
  const userKeys = userIds.flatMap((id) => (id === null ? [] : [`user:${id}`]));
  return {
    event: {
      type: eventType,
      topic,
      subject,
      parent,
      buildingId,
      version,
      at: timestamp.toISOString(),
    },
    audience: [...userKeys, ...(isForStaff ? [`staff:${buildingId}`, "admin"] : [])],
    within: isWithinBuilding ? buildingId : null,
    changedAccessOf: null,
  };
}

const describeChange = (
  eventType: keyof typeof CHANGE_MAPPERS,
  payload: unknown,
): ChangeInfo => (CHANGE_MAPPERS[eventType] as (payload: unknown) => ChangeInfo)(payload);

/**
 * Describes a new in-app notification. Returns null for other channels, such as e-mail, because apps don't show those.
 */
function describeNotification({
  channel,
  notificationId,
  userId,
}: PayloadOf<"notification.sent">): ChangeInfo | null {
  if (channel !== "in_app") return null;
  const subject = { type: "notification", id: notificationId };
  return {
    topic: "inbox",
    subject,
    buildingId: null,
    userIds: [userId],
    isForStaff: false,
  };
}
