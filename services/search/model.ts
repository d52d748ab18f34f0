/** The documents of the search index, and how a change from an event is applied to them. */
import { extractWords, toTicketNumberWord } from "#shared/text/words";
import { type Audience, computeShelf } from "./shelves.ts";

export type DocumentType =
  "ticket" | "post" | "resource" | "provider" | "listing" | "document";

/** The number of reviews and their average rating. The average is null if there are no reviews. */
export interface Rating {
  count: number;
  average: number | null;
}

export interface SearchDoc {
  /**
   * The type and id of the indexed item, such as `post/<id>`. A building's id or the number of a piece of a long text
   * may follow.
   */
  _id: string;
  type: DocumentType;
  refId: string;
  buildingId: string;
  /**
   * The author, who can find the document even if they are not in its audience. It is null if the author's account has
   * been deleted, or if the item has no such author.
   */
  ownerId: string | null;
  audience: Audience;
  /**
   * The group of people who may find the document, such as `staff:<building id>`. It is derived from `audience`, and
   * queries filter on it. It is null if the document is hidden.
   */
  shelf: string | null;
  readers: string[];
  title: string;
  body: string;
  /** The number of a ticket. It is absent for other types. */
  number?: number;
  /**
   * The number of reviews and the average rating of a tradesperson, or of one of their listings. It is absent for other
   * types.
   */
  rating?: Rating;
  words: string[];
  titleWords: string[];
  status: string | null;
  /** The time of the event that last set the text. Among hits with the same score, newer documents come first. */
  at: Date;
  /**
   * When a post that is addressed to units was published. Unlike `at`, it does not change when the post is edited. It
   * is absent if the post was indexed only from an edit.
   */
  publishedAt?: Date;
  /** Whether searches may find the document. It is false while the item is hidden, for example by a moderator. */
  listed: boolean;
  /**
   * Whether the item was removed permanently. The document then stays without its text, so that a late event can't
   * restore the text.
   */
  removed: boolean;
  /**
   * The version that the indexed item had when its text was last copied here. `statusVersion` is the same for its
   * status. Events can arrive out of order, so the text and the status are each updated only by an event with a higher
   * version.
   */
  textVersion: number;
  statusVersion: number;
}

export interface Text {
  ownerId: string | null;
  number?: number;
  rating?: Rating;
  audience: Audience;
  title: string;
  body: string;
  status: string | null;
  at: Date;
  publishedAt?: Date;
}
export interface Status {
  status: string;
  /** Whether searches may find a document with this status. */
  listed: boolean;
  /** Whether the item was removed permanently. Its text is then deleted from the search document. */
  removed: boolean;
}
/**
 * What an event changes in a search document: its text, its status, or both. Changes may arrive late, twice or out of
 * order, so each has the item's version.
 */
export interface Change {
  type: DocumentType;
  refId: string;
  buildingId: string;
  version: number;
  /** A long text is indexed in several pieces, and this is the piece's index. It is 0 or absent for the first piece. */
  piece?: number;
  text?: Text;
  status?: Status;
}

/**
 * The types of item that can belong to several buildings. Such an item has one search document for each building,
 * because its readers differ by building.
 */
const PER_BUILDING_TYPES: readonly DocumentType[] = ["provider", "listing"];

/**
 * Returns the id of a search document, such as `post/<id>`. The building's id is appended for items that have a
 * document in each building. The piece's index is appended for the second and later pieces of a long text.
 */
export const docId = ({
  type,
  refId,
  buildingId,
  piece = 0,
}: Omit<Change, "version">): string =>
  `${type}/${refId}${PER_BUILDING_TYPES.includes(type) ? `/${buildingId}` : ""}${piece > 0 ? `/${piece}` : ""}`;

const buildEmptyDoc = ({ type, refId, buildingId, piece = 0 }: Change): SearchDoc => ({
  _id: docId({ type, refId, buildingId, piece }),
  type,
  refId,
  buildingId,
  ownerId: null,
  audience: "staff",
  shelf: null,
  readers: [],
  title: "",
  body: "",
  words: [],
  titleWords: [],
  status: null,
  at: new Date(0),
  listed: true,
  removed: false,
  textVersion: 0,
  statusVersion: 0,
});

/**
 * Applies a change to a search document, and returns the new document. Returns null if the change has no effect because
 * it is late or repeated.
 */
export function applyChange(before: SearchDoc | null, change: Change): SearchDoc | null {
  const doc = before ?? buildEmptyDoc(change);
  const { version } = change;
  const text = change.text && version > doc.textVersion ? change.text : undefined;
  const status = change.status && version > doc.statusVersion ? change.status : undefined;
  if (!text && !status) return null;
  return withShelf({
    ...doc,
    ...(text && { ...toTextFields(text), ...computeWords(text), textVersion: version }),
    // A change of the text also carries a status. That status is used only if no separate status change has been
    // applied to the document yet.
    ...(text && doc.statusVersion === 0 && { status: text.status }),
    ...(status && {
      ...status,
      removed: doc.removed || status.removed,
      statusVersion: version,
    }),
  });
}

function toTextFields(text: Text) {
  const { ownerId, audience, title, body, number, rating, at, publishedAt } = text;
  const readers = typeof audience === "string" ? [] : [...audience];
  return {
    ownerId,
    audience,
    readers,
    title,
    body,
    at,
    ...(number !== undefined && { number }),
    ...(rating && { rating }),
    ...(publishedAt && { publishedAt }),
  };
}

/** Returns the words under which a text is indexed. A ticket's number counts as a word of its title. */
function computeWords({ title, body, number }: Pick<Text, "title" | "body" | "number">) {
  const titleWords = [
    ...extractWords(title),
    ...(number === undefined ? [] : [toTicketNumberWord(number)]),
  ];
  return { titleWords, words: [...new Set([...titleWords, ...extractWords(body)])] };
}

function withShelf(doc: SearchDoc): SearchDoc {
  const shelf = computeShelf(
    doc.audience,
    doc.buildingId,
    doc.listed && !doc.removed && doc.textVersion > 0,
  );
  return {
    ...doc,
    shelf,
    ...(doc.removed && { title: "", body: "", words: [], titleWords: [] }),
  };
}

/**
 * Merges two copies of a search document, taking the newer text and the newer status. The words are computed again, so
 * that they follow the current rules for splitting texts.
 */
export function mergeDocs(a: SearchDoc, b: SearchDoc | null): SearchDoc {
  if (!b) return withShelf({ ...a, ...computeWords(a) });
  const text = a.textVersion > b.textVersion ? a : b;
  const status = a.statusVersion > b.statusVersion ? a : b;
  const { status: statusName, listed, statusVersion } = status;
  const statusFields = {
    status: statusVersion === 0 ? text.status : statusName,
    listed,
    statusVersion,
  };
  return withShelf({
    ...text,
    ...computeWords(text),
    ...statusFields,
    removed: a.removed || b.removed,
  });
}
