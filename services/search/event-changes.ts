/**
 * Converts events into changes of the documents in the search index. The event handlers and the rebuild of the index
 * both use these conversions.
 */
import type { IncomingEvent } from "#backbone";
import { typedKeys } from "#backbone/basics";
import type { EventName, PayloadOf } from "#shared/contract";
import type { Change, Rating, Status } from "./model.ts";

type Event<K extends EventName> = Pick<IncomingEvent<K>, "payload" | "timestamp">;
type ChangeBuilder<K extends EventName> = (
  payload: PayloadOf<K>,
  at: Date,
) => Change | readonly Change[];

/**
 * Removes an empty text from a change, so that the index keeps the text that it has. An event's text is empty if it was
 * erased when the author's account was deleted.
 */
function dropErasedText({ text, ...change }: Change): Change[] {
  if (text && text.title !== "") return [{ ...change, text }];
  return change.status ? [change] : [];
}

const toTicketKey = ({
  ticketId,
  buildingId,
  version,
}: {
  ticketId: string;
  buildingId: string;
  version: number;
}) => ({ type: "ticket", refId: ticketId, buildingId, version }) as const;

/**
 * The fields that the events `ticket.created` and `ticket.updated` have in common. Only these fields are indexed,
 * because each event replaces the ticket's whole indexed text, and would erase a field that it doesn't carry.
 */
type TicketText = PayloadOf<"ticket.created" | "ticket.updated">;
const buildTicketChange = (payload: TicketText, status: string, at: Date): Change => {
  const { reporterId: ownerId, number, title, description: body } = payload;
  return {
    ...toTicketKey(payload),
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

function buildPostChange(
  payload: PayloadOf<"post.created">,
  at: Date,
  isNew: boolean,
): Change {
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
  const buildingAudience = payload.public ? "public" : "building";
  const text = { ownerId, title, body, status: "visible", at };
  const searchAudience = audience.type === "building" ? buildingAudience : readers;
  return {
    type: "post",
    refId: postId,
    buildingId,
    version,
    text: {
      ...text,
      audience: searchAudience,
      ...(isNew && audience.type === "unit" && { publishedAt: at }),
    },
  };
}

/**
 * Returns the field `rating` for a search document, or no field if the event has no rating, as in events from earlier
 * releases.
 */
const toRatingField = (rating: Rating | undefined) => (rating ? { rating } : {});

type ListingFields = Omit<PayloadOf<"service.listing_created">, "buildingIds">;
const buildListingChange = (
  {
    listingId: refId,
    userId: ownerId,
    title,
    description,
    category,
    providerName,
    rating,
    version,
  }: ListingFields,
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
    ...toRatingField(rating),
  } as const;
  return { type: "listing", refId, buildingId, version, text, status };
};
const PUBLISHED: Status = { status: "published", listed: true, removed: false };

type Provider = Pick<
  PayloadOf<"provider.created">,
  "providerId" | "name" | "description" | "categories" | "version"
> & { userId: string | null; rating?: Rating };
const buildProviderChange = (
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
    ...toRatingField(rating),
  } as const;
  return { type: "provider", refId, buildingId, version, text, status };
};

type DocumentFields = Pick<
  PayloadOf<"document.updated">,
  "documentId" | "buildingId" | "version" | "formerPieces"
>;
const LEFTOVER_PIECE_STATUS: Status = {
  status: "shorter",
  listed: false,
  removed: false,
};
/**
 * The maximum number of pieces into which one document's text is split for the index. Real documents have up to 11. The
 * limit keeps a wrong number in an event from blocking the process with millions of changes.
 */
const MAX_PIECES = 100;
/**
 * A long document is indexed in numbered pieces. Returns changes that hide the pieces with the number `from` and
 * higher, which are left over when the document's text gets shorter or is deleted.
 */
const removePieces = (
  { documentId: refId, buildingId, version, formerPieces: formerCount }: DocumentFields,
  from: number,
  status: Status,
): Change[] =>
  Array.from({ length: Math.min(formerCount, MAX_PIECES) - from }, (_, index) => ({
    ...({ type: "document", refId, buildingId, version, piece: from + index } as const),
    status,
  }));

const AUDIENCE_BY_NAME = {
  residents: "building",
  owners: ["relation:owner"],
  managers: [],
} as const;
/**
 * Returns the changes for a building's document, such as the house rules. A long text arrives in pieces, and each piece
 * becomes a separate search document.
 */
function buildDocumentChanges(
  payload: PayloadOf<"document.updated">,
  at: Date,
): Change[] {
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
  const [firstPiece = "", ...otherPieces] = pieces.slice(0, MAX_PIECES);
  const bodies = [[description, firstPiece].filter(Boolean).join("\n"), ...otherPieces];
  const documentKey = { type: "document", refId, buildingId, version } as const;
  const status: Status = { status: kind, listed: true, removed: false };
  const text = {
    ownerId: null,
    audience: AUDIENCE_BY_NAME[audience],
    title,
    status: kind,
    at,
  };
  const pieceChanges = bodies.map((body, piece) => ({
    ...documentKey,
    piece,
    text: { ...text, body },
    status,
  }));
  return [
    ...pieceChanges,
    ...removePieces(payload, bodies.length, LEFTOVER_PIECE_STATUS),
  ];
}

/**
 * For each indexed event type, the function that converts it into changes of search documents. Private texts can't get
 * into the index: comments on tickets and private messages are not listed here, and the service does not subscribe to
 * them.
 */
const CHANGES_BY_EVENT = {
  "ticket.created": (payload, at) => buildTicketChange(payload, "open", at),
  "ticket.updated": (payload, at) => buildTicketChange(payload, payload.status, at),
  "post.created": (payload, at) => buildPostChange(payload, at, true),
  "post.updated": (payload, at) => buildPostChange(payload, at, false),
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
  "document.created": buildDocumentChanges,
  "document.revised": buildDocumentChanges,
  "document.updated": buildDocumentChanges,
  "document.text_found": buildDocumentChanges,
  "document.deleted": (payload) => {
    const deletedDocument = {
      ...payload,
      formerPieces: Math.max(1, payload.formerPieces),
    };
    return removePieces(deletedDocument, 0, {
      status: "deleted",
      listed: false,
      removed: true,
    });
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
    ...toTicketKey(payload),
    status: { status: payload.to, listed: true, removed: false },
  }),
  // A new provider (a tradesperson) is hidden from searches until a building has admitted them.
  "provider.created": (payload, at) =>
    payload.buildingIds.map((id) =>
      buildProviderChange(
        payload,
        id,
        { status: "draft", listed: false, removed: false },
        at,
      ),
    ),
  "provider.verified": ({ providerId: refId, buildingIds, version }) =>
    buildingIds.map((buildingId) => {
      const status = { status: "verified", listed: true, removed: false };
      return { type: "provider", refId, buildingId, version, status };
    }),
  "provider.updated": (payload, at) => {
    const { status, buildingIds, formerBuildingIds } = payload;
    const isRemoved = status === "closed";
    return [
      ...buildingIds.map((id) =>
        buildProviderChange(
          payload,
          id,
          { status, listed: true, removed: isRemoved },
          at,
        ),
      ),
      ...formerBuildingIds.map((id) =>
        buildProviderChange(
          payload,
          id,
          { status, listed: false, removed: isRemoved },
          at,
        ),
      ),
    ];
  },
  "service.listing_created": (payload, at) =>
    payload.buildingIds.map((id) => buildListingChange(payload, id, PUBLISHED, at)),
  "service.listing_updated": (payload, at) => {
    const { status, buildingIds, formerBuildingIds } = payload;
    const isRemoved = status === "closed";
    return [
      ...buildingIds.map((id) =>
        buildListingChange(payload, id, { status, listed: true, removed: isRemoved }, at),
      ),
      ...formerBuildingIds.map((id) =>
        buildListingChange(
          payload,
          id,
          { status, listed: false, removed: isRemoved },
          at,
        ),
      ),
    ];
  },
} satisfies { [K in EventName]?: ChangeBuilder<K> };

/** The types of the events that change the search index. */
export type IndexedEvent = keyof typeof CHANGES_BY_EVENT;
export const INDEXED_EVENTS = typedKeys(CHANGES_BY_EVENT);

type AnyChangeBuilder = (payload: never, at: Date) => Change | readonly Change[];
const changeBuilders: Partial<Record<string, AnyChangeBuilder>> = CHANGES_BY_EVENT;

/** Returns the changes that an event makes to the search index. The list is empty if the event's type is not indexed. */
export function toChanges(
  eventType: string,
  { payload, timestamp }: Event<EventName>,
): Change[] {
  const buildChanges = changeBuilders[eventType];
  return buildChanges
    ? [buildChanges(payload as never, timestamp)].flat().flatMap(dropErasedText)
    : [];
}
