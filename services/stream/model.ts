/** Decides who receives which event. */
import type { Static } from "typebox";
import type { IncomingEvent } from "#backbone";
import type { Audience } from "#shared/access/audience";
import type { EventName, PayloadOf } from "#shared/contract";
import type { StreamEventSchema, Topic } from "./contract.ts";

export type StreamEvent = Static<typeof StreamEventSchema>;

/** An entry for all streams. Each stream sends it to members of the audience. */
export interface Entry extends Audience {
  /** null: it is not sent to clients. */
  event: StreamEvent | null;
  /** The streams of this person must check their permissions again. */
  changedAccessOf: string | null;
}

type Reader<K extends EventName> = (payload: PayloadOf<K>) => Told;
interface Told {
  topic: Topic;
  subject: StreamEvent["subject"];
  parent?: StreamEvent["subject"];
  buildingId: string | null;
  version?: number;
  persons: readonly (string | null)[];
  isForStaff: boolean;
  isWithinBuilding?: true;
}

/** The same people as in the REST API: the reporter and the building's staff, including assignees. */
const ticket = (
  payload: { ticketId: string; buildingId: string; version: number },
  reporterId: string | null = null,
): Told => ({
  topic: "tickets",
  subject: { type: "ticket", id: payload.ticketId },
  buildingId: payload.buildingId,
  version: payload.version,
  persons: [reporterId],
  isForStaff: true,
});
const booking = (payload: {
  bookingId: string;
  buildingId: string;
  userId: string | null;
  version: number;
}): Told => ({
  topic: "bookings",
  subject: { type: "booking", id: payload.bookingId },
  buildingId: payload.buildingId,
  version: payload.version,
  persons: [payload.userId],
  isForStaff: true,
});

const READERS = {
  "ticket.created": (payload) => ticket(payload, payload.reporterId),
  "ticket.updated": (payload) => ticket(payload, payload.reporterId),
  "ticket.assigned": (payload) => ticket(payload, payload.reporterId),
  "ticket.unassigned": (payload) => ticket(payload, payload.reporterId),
  "ticket.merged": (payload) => ticket(payload, payload.reporterId),
  "ticket.status_changed": (payload) => ticket(payload, payload.reporterId),
  "ticket_comment.created": ({ commentId, ticketId, buildingId, reporterId }) => ({
    topic: "tickets",
    subject: { type: "ticket_comment", id: commentId },
    parent: { type: "ticket", id: ticketId },
    buildingId,
    persons: [reporterId],
    isForStaff: true,
  }),
  "booking.created": booking,
  "booking.status_changed": booking,
  "booking.moved": booking,
  "booking.cancelled": booking,
  "booking.checked_in": booking,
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
    persons: [senderId, ...recipientIds],
    isForStaff: false,
    isWithinBuilding: true,
  }),
} satisfies { [K in EventName]?: Reader<K> };

/** Events after which somebody's permissions may have changed. */
const CHANGES_ACCESS = [
  "user.role_changed",
  "resident.verified",
  "resident.unverified",
  "user.deleted",
] as const;
type ChangesAccess = (typeof CHANGES_ACCESS)[number];
export type Streamed = keyof typeof READERS | ChangesAccess | "notification.sent";

type Incoming = Pick<IncomingEvent<Streamed>, "eventType" | "payload" | "timestamp">;
const isAccess = (type: string): type is ChangesAccess =>
  (CHANGES_ACCESS as readonly string[]).includes(type);

/** null: not relevant for streams. */
export function entryOf({ eventType, payload, timestamp }: Incoming): Entry | null {
  if (isAccess(eventType)) {
    const { userId } = payload as PayloadOf<ChangesAccess>;
    return { event: null, audience: [], within: null, changedAccessOf: userId };
  }
  const told =
    eventType === "notification.sent"
      ? inbox(payload as never)
      : read(eventType, payload);
  if (!told) return null;
  const {
    topic,
    subject,
    parent = null,
    buildingId,
    version = null,
    persons,
    isForStaff,
    isWithinBuilding,
  } = told;
  const people = persons.flatMap((id) => (id === null ? [] : [`user:${id}`]));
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
    audience: [...people, ...(isForStaff ? [`staff:${buildingId}`, "admin"] : [])],
    within: isWithinBuilding ? buildingId : null,
    changedAccessOf: null,
  };
}

const read = (eventType: keyof typeof READERS, payload: unknown): Told =>
  (READERS[eventType] as (payload: unknown) => Told)(payload);

/** External messages are not shown in apps. */
function inbox({
  channel,
  notificationId,
  userId,
}: PayloadOf<"notification.sent">): Told | null {
  if (channel !== "in_app") return null;
  const subject = { type: "notification", id: notificationId };
  return {
    topic: "inbox",
    subject,
    buildingId: null,
    persons: [userId],
    isForStaff: false,
  };
}
