/** Converts events to changes of search documents. The consumer and the rebuild use the same rules. */
import type { IncomingEvent } from "#backbone";
import { namesOf } from "#backbone/basics";
import type { EventName, PayloadOf } from "#shared/contract";
import type { Change, Rating, Status } from "./model.ts";

type Event<K extends EventName> = Pick<IncomingEvent<K>, "payload" | "timestamp">;
type Reader<K extends EventName> = (
  payload: PayloadOf<K>,
  at: Date,
) => Change | readonly Change[];

/** Events of deleted authors contain no text any more, so the index keeps its own. */
function withoutBlank({ text, ...change }: Change): Change[] {
  if (text && text.title !== "") return [{ ...change, text }];
  return change.status ? [change] : [];
}

const ticket = ({
  ticketId,
  buildingId,
  version,
}: {
  ticketId: string;
  buildingId: string;
  version: number;
}) => ({ type: "ticket", refId: ticketId, buildingId, version }) as const;

/** Only what both events carry: a field that an update lacks would drop out of the index. */
type TicketText = PayloadOf<"ticket.created" | "ticket.updated">;
const ticketText = (payload: TicketText, status: string, at: Date): Change => {
  const { reporterId: ownerId, number, title, description: body } = payload;
  return {
    ...ticket(payload),
    text: {
      ownerId: payload.isForCaller ? null : ownerId,
      number,
      audience: "staff",
      title,
      body,
      status,
      at,
    },
  };
};

function post(payload: PayloadOf<"post.created">, at: Date, isNew: boolean): Change {
  const {
    postId,
    buildingId,
    version,
    authorId: ownerId,
    audience,
    title,
    body,
  } = payload;
  const readers = [
    ...audience.unitIds.map((id) => `unit:${id}`),
    ...audience.roles.map((role) => `role:${role}`),
  ];
  const whole = payload.public ? "public" : "building";
  const text = { ownerId, title, body, status: "visible", at };
  const to = audience.type === "building" ? whole : readers;
  return {
    type: "post",
    refId: postId,
    buildingId,
    version,
    text: {
      ...text,
      audience: to,
      ...(isNew && audience.type === "unit" && { publishedAt: at }),
    },
  };
}

/** Absent in older events. */
const rated = (rating: Rating | undefined) => (rating ? { rating } : {});

type Listed = Omit<PayloadOf<"service.listing_created">, "buildingIds">;
const listing = (
  {
    listingId: refId,
    userId: ownerId,
    title,
    description,
    category,
    providerName,
    rating,
    version,
  }: Listed,
  buildingId: string,
  status: Status,
  at: Date,
): Change => {
  const body = `${description}\n${category}\n${providerName}`;
  const text = {
    ownerId,
    audience: "building",
    title,
    body,
    status: status.status,
    at,
    ...rated(rating),
  } as const;
  return { type: "listing", refId, buildingId, version, text, status };
};
const PUBLISHED: Status = { status: "published", listed: true, removed: false };

type Provider = Pick<
  PayloadOf<"provider.created">,
  "providerId" | "name" | "description" | "categories" | "version"
> & { userId: string | null; rating?: Rating };
const provider = (
  {
    providerId: refId,
    userId: ownerId,
    name: title,
    description,
    categories,
    rating,
    version,
  }: Provider,
  buildingId: string,
  status: Status,
  at: Date,
): Change => {
  const body = `${description}\n${categories.join("\n")}`;
  const text = {
    ownerId,
    audience: "building",
    title,
    body,
    status: status.status,
    at,
    ...rated(rating),
  } as const;
  return { type: "provider", refId, buildingId, version, text, status };
};

type House = Pick<
  PayloadOf<"document.updated">,
  "documentId" | "buildingId" | "version" | "formerPieces"
>;
const SHORTER: Status = { status: "shorter", listed: false, removed: false };
/** Documents have up to 11 pieces. A wrong number in an event must not block the node with millions of changes. */
const MAX_PIECES = 100;
/** Marks pieces that no longer exist as removed. */
const formerPieces = (
  { documentId: refId, buildingId, version, formerPieces: many }: House,
  from: number,
  status: Status,
): Change[] =>
  Array.from({ length: Math.min(many, MAX_PIECES) - from }, (_, index) => ({
    ...({ type: "document", refId, buildingId, version, piece: from + index } as const),
    status,
  }));

const READERS_OF = {
  residents: "building",
  owners: ["relation:owner"],
  managers: [],
} as const;
/** Each piece of a long text has its own document. */
function houseDocument(payload: PayloadOf<"document.updated">, at: Date): Change[] {
  const {
    documentId: refId,
    buildingId,
    version,
    title,
    description,
    kind,
    audience,
    pieces,
  } = payload;
  const [first = "", ...others] = pieces.slice(0, MAX_PIECES);
  const bodies = [[description, first].filter(Boolean).join("\n"), ...others];
  const head = { type: "document", refId, buildingId, version } as const;
  const status: Status = { status: kind, listed: true, removed: false };
  const text = { ownerId: null, audience: READERS_OF[audience], title, status: kind, at };
  const there = bodies.map((body, piece) => ({
    ...head,
    piece,
    text: { ...text, body },
    status,
  }));
  return [...there, ...formerPieces(payload, bodies.length, SHORTER)];
}

/** Private texts can't get into the index: events of ticket comments contain no text, and messages are not bound. */
const READERS = {
  "ticket.created": (payload, at) => ticketText(payload, "open", at),
  "ticket.updated": (payload, at) => ticketText(payload, payload.status, at),
  "post.created": (payload, at) => post(payload, at, true),
  "post.updated": (payload, at) => post(payload, at, false),
  "post.status_changed": ({ postId, buildingId, version, to }) => ({
    type: "post",
    refId: postId,
    buildingId,
    version,
    status: { status: to, listed: to === "visible", removed: to === "removed" },
  }),
  "post.expired": ({ postId, buildingId, version }) => ({
    type: "post",
    refId: postId,
    buildingId,
    version,
    status: { status: "expired", listed: false, removed: false },
  }),
  "document.created": houseDocument,
  "document.revised": houseDocument,
  "document.updated": houseDocument,
  "document.text_found": houseDocument,
  "document.deleted": (payload) => {
    const all = { ...payload, formerPieces: Math.max(1, payload.formerPieces) };
    return formerPieces(all, 0, { status: "deleted", listed: false, removed: true });
  },
  "resource.updated": (
    { resourceId, buildingId, version, name, kind, description, status },
    at,
  ) => ({
    type: "resource",
    refId: resourceId,
    buildingId,
    version,
    text: {
      ownerId: null,
      audience: "building",
      title: name,
      body: `${description}\n${kind}`,
      status,
      at,
    },
    status: { status, listed: status === "active", removed: false },
  }),
  "ticket.status_changed": (payload) => ({
    ...ticket(payload),
    status: { status: payload.to, listed: true, removed: false },
  }),
  // Hidden until a building has admitted the provider.
  "provider.created": (payload, at) =>
    payload.buildingIds.map((id) =>
      provider(payload, id, { status: "draft", listed: false, removed: false }, at),
    ),
  "provider.verified": ({ providerId: refId, buildingIds, version }) =>
    buildingIds.map((buildingId) => {
      const status = { status: "verified", listed: true, removed: false };
      return { type: "provider", refId, buildingId, version, status };
    }),
  "provider.updated": (payload, at) => {
    const { status, buildingIds, formerBuildingIds } = payload;
    const removed = status === "closed";
    return [
      ...buildingIds.map((id) =>
        provider(payload, id, { status, listed: true, removed }, at),
      ),
      ...formerBuildingIds.map((id) =>
        provider(payload, id, { status, listed: false, removed }, at),
      ),
    ];
  },
  "service.listing_created": (payload, at) =>
    payload.buildingIds.map((id) => listing(payload, id, PUBLISHED, at)),
  "service.listing_updated": (payload, at) => {
    const { status, buildingIds, formerBuildingIds } = payload;
    const removed = status === "closed";
    return [
      ...buildingIds.map((id) =>
        listing(payload, id, { status, listed: true, removed }, at),
      ),
      ...formerBuildingIds.map((id) =>
        listing(payload, id, { status, listed: false, removed }, at),
      ),
    ];
  },
} satisfies { [K in EventName]?: Reader<K> };

/** The events that change search documents. */
export type Readable = keyof typeof READERS;
export const READABLE = namesOf(READERS);

type AnyReader = (payload: never, at: Date) => Change | readonly Change[];
const readers: Partial<Record<string, AnyReader>> = READERS;

/** Returns nothing for other events. */
export function changesOf(
  eventType: string,
  { payload, timestamp }: Event<EventName>,
): Change[] {
  const read = readers[eventType];
  return read ? [read(payload as never, timestamp)].flat().flatMap(withoutBlank) : [];
}
