/** Shows everything that has happened on a ticket, in the form of a conversation. */
import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import { api, type Ticket } from "../api/api.ts";
import { type Loadable, useAllPages } from "../api/hooks.ts";
import type { TimelineItem } from "../conversation/conversation.tsx";
import { MessageBubble } from "../conversation/message.tsx";
import { DeniedDangerNote } from "../danger/advice.tsx";
import { t as danger } from "../danger/words.ts";
import { formatDay, formatTime } from "../language/format.ts";
import { texts } from "../language/texts.ts";
import { Gallery, type GalleryFile } from "../photos/gallery.tsx";
import { t as photoTexts } from "../photos/words.ts";
import { useIsPrinting } from "../print/print.tsx";
import { usePerson } from "../shell/person.ts";
import { ThreadSummary } from "../summary/summary.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { Badge } from "../ui/page.tsx";
import { common } from "../ui/words.ts";
import { type Change, type Entry, listEntries } from "./entries.ts";
import { categories, formatVisit, priorities, terms } from "./terms.tsx";
import { t } from "./words.ts";

const changeTexts = texts("tickets/changes");

/** A long timeline is collapsed to the original report and this many of the newest entries. */
const VISIBLE_ENTRY_COUNT = 10;

interface Props {
  ticket: Ticket;
  zone: string | undefined;
  isStaff: boolean;
}

export function useTimeline(props: Props): Loadable<TimelineItem[]> {
  const { ticket, zone, isStaff } = props;
  const { me } = usePerson();
  const input = { path: { id: ticket.id } };
  const comments = useAllPages("/tickets/{id}/comments", input);
  const photos = useAllPages("/tickets/{id}/attachments", input);
  const history = useAllPages("/tickets/{id}/history", input);
  const lists = [comments, photos, history];
  const entries =
    comments.data &&
    photos.data &&
    history.data &&
    listEntries(
      ticket,
      { comments: comments.data, photos: photos.data, history: history.data },
      isStaff,
    );
  const [isExpanded, setExpanded] = useState(false);
  const isPrinting = useIsPrinting();
  // The number is fixed when the ticket opens, so that a new entry doesn't hide one that the user is reading.
  const olderCount = useRef<number | undefined>(undefined);
  olderCount.current ??= entries && entries.length - VISIBLE_ENTRY_COUNT - 1;
  const count = olderCount.current ?? 0;
  const items = entries?.map(
    (entry): TimelineItem => ({
      id: entry.id,
      at: entry.at,
      view: <TimelineEntry {...props} entry={entry} />,
      news:
        entry.authorId === me.id && entry.changes.length === 0
          ? undefined
          : describeEntry(entry, zone),
      isOwn: entry.authorId === me.id,
    }),
  );
  const earlier = (
    <button
      type="button"
      class="btn btn-sm btn-secondary w-100 mb-2"
      onClick={() => setExpanded(true)}
    >
      {t.earlier({ count })}
    </button>
  );
  const isCollapsed = count >= 3 && !isExpanded && !isPrinting;
  return {
    data: isCollapsed
      ? items?.toSpliced(1, count, { id: "earlier", at: ticket.createdAt, view: earlier })
      : items,
    error: lists.find(({ error }) => error)?.error ?? null,
    refetch: () => Promise.all(lists.map((list) => list.refetch())),
  };
}

const describeEntry = (
  { authorName, changes, body, photos, visibility }: Entry,
  zone: string | undefined,
): string =>
  [
    authorName,
    visibility === "internal" && t.internal,
    ...changes.map((change) => describeChange(change, zone)),
    body,
    photos.length > 0 && photoTexts.count({ count: photos.length }),
  ]
    .filter(Boolean)
    .join(". ");

export function TicketSummary({ ticket, isStaff }: Omit<Props, "zone">): VNode | null {
  const { id, mergedInto } = ticket;
  const comments = useAllPages("/tickets/{id}/comments", { path: { id } }).data;
  // Offer no summary if the conversation spans merged tickets. A summary covers only one ticket, because its reporter
  // may read it, so it would miss the other tickets' comments. For the same reason, it ends at a move-out.
  if (
    ticket.reporterLeft ||
    (isStaff && mergedInto) ||
    comments?.some(({ ticketId }) => ticketId !== id)
  )
    return null;
  return <ThreadSummary type="ticket" id={id} comments={comments} />;
}

function describeChange({ field, from, to }: Change, zone: string | undefined): string {
  if (field === "status")
    return changeTexts.status({
      to: to === "open" && from === "in_progress" ? "paused" : (to ?? ""),
    });
  const formats: Record<string, (value: string) => string | undefined> = {
    visitAt: (value) => formatVisit(value, zone),
    deferUntil: (value) => formatDay(value, zone),
    priority: (value) => priorities[value as Ticket["priority"]],
    category: (value) => categories[value as Ticket["category"]],
  };
  return to === null
    ? changeTexts.removed({ field })
    : changeTexts.set({ field, value: formats[field]?.(to) ?? to });
}

const DeleteFile = ({
  ticketId: id,
  file,
}: {
  ticketId: string;
  file: GalleryFile;
}): VNode => (
  <DialogButton
    worksWhenRetired
    title={common.remove}
    kind="danger"
    class="btn-sm d-print-none"
    onSubmit={() =>
      api.delete("/tickets/{id}/attachments/{attachmentId}", {
        path: { id, attachmentId: file.id },
      })
    }
  >
    <p>{t.deleteFile({ name: file.name })}</p>
  </DialogButton>
);

function TimelineEntry({
  entry,
  ticket,
  zone,
  isStaff,
}: Props & { entry: Entry }): VNode {
  const { authorId, authorName, at, body, changes } = entry;
  const { me } = usePerson();
  const changeSummary = changes.map((change) => describeChange(change, zone)).join(" · ");
  const isInternal = entry.visibility === "internal";
  if (entry.isEvent)
    return (
      <p class="timeline-event">
        <strong>{changeSummary}</strong> {body} ·{" "}
        {authorName && `${t.by({ name: authorName })}, `}
        <span class="text-nowrap">{formatTime(at, zone)}</span>
      </p>
    );
  const duplicate = ticket.duplicates?.find(({ id }) => id === entry.ticketId);
  const isResolution = changes.some(
    ({ field, to }) => field === "status" && to === "resolved",
  );
  return (
    <MessageBubble
      authorId={authorId}
      authorName={authorName}
      at={at}
      zone={zone}
      isInternal={isInternal}
      badges={
        <>
          {changeSummary && (
            <Badge tone={isResolution ? "success" : "warning"}>{changeSummary}</Badge>
          )}
          {isInternal && <Badge tone="warning">{t.internal}</Badge>}
          {isStaff && entry.toFormerReporter && (
            <Badge tone="info">{t.sentToFormer}</Badge>
          )}
          {entry.isWithdrawal && <Badge tone="info">{danger.asksToWithdraw}</Badge>}
          {duplicate && (
            <Badge>
              {terms.numbered({ number: duplicate.number })} · {duplicate.unitName}
            </Badge>
          )}
        </>
      }
    >
      <div class="prose">{body}</div>
      <Gallery
        files={entry.photos}
        origin={{ sender: authorName, at, zone }}
        renderCaption={(file) =>
          (isStaff || authorId === me.id) && (
            <DeleteFile ticketId={entry.ticketId} file={file} />
          )
        }
      />
      {isStaff && <DeniedDangerNote ticket={entry} />}
    </MessageBubble>
  );
}
