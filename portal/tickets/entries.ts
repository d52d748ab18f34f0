/** Merges a ticket's report, comments, photos and history into one timeline. */
import type { Answer, Ticket, TicketComment } from "../api/api.ts";

type Photo = Answer<"get", "/tickets/{id}/attachments">["items"][number];
type HistoryEntry = Answer<"get", "/tickets/{id}/history">["items"][number];
export type Change = HistoryEntry["changes"][number];

export interface Entry
  extends Partial<Pick<TicketComment, "visibility" | "isWithdrawal" | "deniedDanger">> {
  id: string;
  at: string;
  ticketId: string;
  authorId: string | null;
  /** Empty: the system. */
  authorName: string;
  body: string;
  photos: Photo[];
  changes: Change[];
  /** It is shown as a short line, and not as a message. */
  isEvent?: boolean;
}

/** A photo belongs to its sender's nearest message within this time. */
const PHOTO_GAP_MS = 120_000;
/** The changes that concern the reporter. How staff sort and prioritise a ticket does not. */
const PUBLIC_FIELDS = [
  "status",
  "assignee",
  "visitAt",
  "mergedInto",
  "incident",
  "rating",
];

function toEntries(entry: HistoryEntry, ticketId: string, isStaff: boolean): Entry[] {
  const { id, at, actorId: authorId, actorName, reason, reasonText } = entry;
  const find = (name: string) => entry.changes.find(({ field }) => field === name);
  const [status, isMerge] = [find("status")?.to, find("mergedInto")?.to];
  const changes = entry.changes.filter(
    ({ field, to }) =>
      (isStaff || PUBLIC_FIELDS.includes(field)) &&
      // These fields change with the status, whose line says enough.
      field !== "resolution" &&
      !(status && to === null && field !== "mergedInto"),
  );
  const explanation = (isStaff || status) && !isMerge ? (reasonText ?? reason) : null;
  const body = (status === "resolved" && find("resolution")?.to) || explanation || "";
  if (changes.length === 0 && !body) return [];
  const authorName = authorId === null && actorName === "System" ? "" : actorName;
  // A person's reason for a change of status is written for the reporter, so it is a message.
  const isEvent = !(status && body && authorName);
  return [{ id, at, ticketId, authorId, authorName, body, changes, photos: [], isEvent }];
}

function addPhoto(entries: Entry[], photo: Photo): void {
  const {
    id,
    createdAt: at,
    ticketId,
    uploaderId: authorId,
    uploaderName: authorName,
  } = photo;
  const measureGap = (entry: Entry): number =>
    Math.abs(Date.parse(entry.at) - Date.parse(at));
  const [nearest] = entries
    .filter((entry) => entry.authorId === authorId && entry.ticketId === ticketId)
    .filter((entry) => !entry.isEvent && entry.visibility !== "internal")
    .sort((a, b) => measureGap(a) - measureGap(b));
  if (nearest && measureGap(nearest) <= PHOTO_GAP_MS) nearest.photos.push(photo);
  else
    entries.push({
      id,
      at,
      ticketId,
      authorId,
      authorName,
      body: "",
      changes: [],
      photos: [photo],
    });
}

/** The lists come from the API, newest first. The result begins with the report. */
export function listEntries(
  ticket: Ticket,
  {
    comments,
    photos,
    history,
  }: { comments: TicketComment[]; photos: Photo[]; history: HistoryEntry[] },
  isStaff: boolean,
): Entry[] {
  const report: Entry = {
    id: ticket.id,
    at: ticket.createdAt,
    ticketId: ticket.id,
    authorId: ticket.caller ? null : ticket.reporterId,
    authorName: ticket.caller?.name ?? ticket.reporterName,
    body: ticket.description,
    ...(!ticket.danger && ticket.deniedDanger && { deniedDanger: ticket.deniedDanger }),
    photos: [],
    changes: [],
  };
  const entries = [
    report,
    ...comments
      .toReversed()
      .map((comment) => ({ ...comment, at: comment.createdAt, photos: [], changes: [] })),
    ...history.toReversed().flatMap((entry) => toEntries(entry, ticket.id, isStaff)),
  ];
  for (const photo of photos.toReversed()) addPhoto(entries, photo);
  return [report, ...entries.slice(1).sort((a, b) => a.at.localeCompare(b.at))];
}
