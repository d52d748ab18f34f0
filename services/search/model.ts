/** Search documents: how events change them, and how hits are ranked. */
import { wordOfNumber, wordsOf } from "#shared/text/words";
import { type Audience, shelfOf } from "./shelves.ts";

export type DocumentType =
  | "ticket"
  | "post"
  | "resource"
  | "provider"
  | "listing"
  | "document";

/** Reviews in figures. null: there are none. */
export interface Rating {
  count: number;
  average: number | null;
}

export interface SearchDoc {
  /** Created by `docId`. */
  _id: string;
  type: DocumentType;
  refId: string;
  buildingId: string;
  /** The author, if only they can find it. null: a former resident, or not needed. */
  ownerId: string | null;
  audience: Audience;
  /** Derived from the audience and used by queries (shelves.ts). null: nobody can find it. */
  shelf: string | null;
  readers: string[];
  title: string;
  body: string;
  /** Ticket number. Absent for other types, and in indexes with older rules. */
  number?: number;
  /** For providers and their services. */
  rating?: Rating;
  words: string[];
  titleWords: string[];
  status: string | null;
  /** Time of creation. Newer documents come first among equal hits. */
  at: Date;
  /** For posts to units. Unlike `at`, an edit does not change it. Absent if the post was indexed from an edit. */
  publishedAt?: Date;
  /** false: currently hidden. */
  listed: boolean;
  /** The text was removed for good. */
  removed: boolean;
  /** Versions of the text and the status. Each is updated only by newer events. */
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
  /** false: documents with this status are hidden. */
  listed: boolean;
  /** Only a marker remains. */
  removed: boolean;
}
/** The changes that an event makes to a document. Both parts can arrive in any order, repeatedly and late. */
export interface Change {
  type: DocumentType;
  refId: string;
  buildingId: string;
  version: number;
  /** Number of the piece of a long text. Absent for the first. */
  piece?: number;
  text?: Text;
  status?: Status;
}

/** Types that can belong to several buildings have one document in each, with its own readers. */
const COPIED: readonly DocumentType[] = ["provider", "listing"];

/** `{type}/{id}`, followed by the building for copies, and by the number for later pieces. */
export const docId = ({
  type,
  refId,
  buildingId,
  piece = 0,
}: Omit<Change, "version">): string =>
  `${type}/${refId}${COPIED.includes(type) ? `/${buildingId}` : ""}${piece > 0 ? `/${piece}` : ""}`;

const blank = ({ type, refId, buildingId, piece = 0 }: Change): SearchDoc => ({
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

/** Returns the updated document, or null if the event changes nothing, because it is late or repeated. */
export function withChange(before: SearchDoc | null, change: Change): SearchDoc | null {
  const doc = before ?? blank(change);
  const { version } = change;
  const text = change.text && version > doc.textVersion ? change.text : undefined;
  const status = change.status && version > doc.statusVersion ? change.status : undefined;
  if (!text && !status) return null;
  return placed({
    ...doc,
    ...(text && { ...partsOf(text), ...indexed(text), textVersion: version }),
    // A new text includes its initial status.
    ...(text && doc.statusVersion === 0 && { status: text.status }),
    ...(status && {
      ...status,
      removed: doc.removed || status.removed,
      statusVersion: version,
    }),
  });
}

function partsOf(text: Text) {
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

/** The ticket number is indexed like a word of the title. */
function indexed({ title, body, number }: Pick<Text, "title" | "body" | "number">) {
  const titleWords = [
    ...wordsOf(title),
    ...(number === undefined ? [] : [wordOfNumber(number)]),
  ];
  return { titleWords, words: [...new Set([...titleWords, ...wordsOf(body)])] };
}

function placed(doc: SearchDoc): SearchDoc {
  const shelf = shelfOf(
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

/** Combines two versions of a document, using the newer one for each part. Its words follow the current rules. */
export function newerOf(a: SearchDoc, b: SearchDoc | null): SearchDoc {
  if (!b) return placed({ ...a, ...indexed(a) });
  const text = a.textVersion > b.textVersion ? a : b;
  const status = a.statusVersion > b.statusVersion ? a : b;
  const { status: word, listed, statusVersion } = status;
  const parts = {
    status: statusVersion === 0 ? text.status : word,
    listed,
    statusVersion,
  };
  return placed({ ...text, ...indexed(text), ...parts, removed: a.removed || b.removed });
}
