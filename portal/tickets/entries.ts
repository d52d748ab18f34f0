/** Merges a ticket's report, comments, photos and history into one timeline. */
import type { ResponseBody, Ticket, TicketComment } from "../api/api.ts";

type Photo = ResponseBody<"get", "/tickets/{id}/attachments">["items"][number];
type HistoryEntry = ResponseBody<"get", "/tickets/{id}/history">["items"][number];
export type Change = HistoryEntry["changes"][number];

export interface Entry
  extends Partial<
    Pick<
      TicketComment,
      "visibility" | "isWithdrawal" | "toFormerReporter" | "deniedDanger"
    >
  > {
  id: string;
  at: string;
  ticketId: string;
  authorId: string | null;
  /** The author's name. It is empty if the system made the change. */
  authorName: string;
  body: string;
  photos: Photo[];
  changes: Change[];
  /** Whether the entry is shown as a short line rather than as a message bubble. */
  isEvent?: boolean;
}

/** A photo is shown in the uploader's message that is closest in time, if the two are at most this far apart. */
const MAX_PHOTO_GAP_MS = 120_000;
/**
 * The fields whose changes the reporter sees. Changes of other fields, such as the category and priority, are shown
 * only to the staff.
 */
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
  const findChange = (name: string) => entry.changes.find(({ field }) => field === name);
  const [status, isMerge] = [findChange("status")?.to, findChange("mergedInto")?.to];
  const changes = entry.changes.filter(
    ({ field, to }) =>
      (isStaff || PUBLIC_FIELDS.includes(field)) &&
      // Leave out the resolution, and fields that a status change has cleared, because the line about the status covers
      // them. It doesn't cover a visit that was cancelled.
      field !== "resolution" &&
      (!status ||
        to !== null ||
        field === "mergedInto" ||
        (field === "visitAt" && status !== "resolved")),
  );
  // The visit comes last, so that it doesn't separate "Deferred" from "until 1 March".
  changes.sort((a, b) => Number(a.field === "visitAt") - Number(b.field === "visitAt"));
  const explanation = (isStaff || status) && !isMerge ? (reasonText ?? reason) : null;
  const body =
    (status === "resolved" && findChange("resolution")?.to) || explanation || "";
  if (changes.length === 0 && !body) return [];
  const authorName = authorId === null && actorName === "System" ? "" : actorName;
  // If a person has given a reason for a status change, show it as a message, because it was written for the reporter.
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
  const messages = entries.filter(
    (entry) => !entry.isEvent && entry.visibility !== "internal",
  );
  const [nearest] = messages
    .filter((entry) => entry.authorId === authorId && entry.ticketId === ticketId)
    .sort((a, b) => measureGap(a) - measureGap(b));
  // A photo that answers somebody else's message must not move above that message.
  const isAnswer =
    nearest && messages.some((entry) => nearest.at < entry.at && entry.at < at);
  if (nearest && !isAnswer && measureGap(nearest) <= MAX_PHOTO_GAP_MS)
    nearest.photos.push(photo);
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

/**
 * Builds the timeline in chronological order, starting with the original report. The input lists must be sorted newest
 * first, as the API returns them.
 */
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
