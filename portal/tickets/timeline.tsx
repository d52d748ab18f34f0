/** Shows everything that has happened on a ticket, in the form of a conversation. */
import { Fragment, type VNode } from "preact";
import { useState } from "preact/hooks";
import type { Ticket } from "../api/api.ts";
import { useAllPages } from "../api/hooks.ts";
import { DeniedDangerNote } from "../danger/advice.tsx";
import { t as danger } from "../danger/words.ts";
import { formatDay, formatTime } from "../language/format.ts";
import { texts } from "../language/texts.ts";
import { Avatar } from "../photos/avatar.tsx";
import { Gallery } from "../photos/gallery.tsx";
import { useIsPrinting } from "../print/print.tsx";
import { usePerson } from "../shell/person.ts";
import { ThreadSummary } from "../summary/summary.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Badge } from "../ui/page.tsx";
import { type Change, type Entry, listEntries } from "./entries.ts";
import { categories, formatVisit, priorities, terms } from "./terms.tsx";
import { useReadingPosition } from "./use-reading-position.ts";
import { t } from "./words.ts";

const changeTexts = texts("tickets/changes");

/** A long timeline is collapsed to the original report and this many of the newest entries. */
const VISIBLE_ENTRY_COUNT = 10;

interface Props {
  ticket: Ticket;
  zone: string | undefined;
  isStaff: boolean;
}

export function Timeline({ ticket, zone, isStaff }: Props): VNode {
  const input = { path: { id: ticket.id } };
  const comments = useAllPages("/tickets/{id}/comments", input);
  const photos = useAllPages("/tickets/{id}/attachments", input);
  const history = useAllPages("/tickets/{id}/history", input);
  const lists = [comments, photos, history];
  const entriesQuery = {
    data:
      comments.data &&
      photos.data &&
      history.data &&
      listEntries(
        ticket,
        { comments: comments.data, photos: photos.data, history: history.data },
        isStaff,
      ),
    error: lists.find(({ error }) => error)?.error ?? null,
    refetch: () => Promise.all(lists.map((list) => list.refetch())),
  };
  const [isExpanded, setExpanded] = useState(false);
  const isPrinting = useIsPrinting();
  const ref = useReadingPosition();
  const olderCount = (entriesQuery.data?.length ?? 0) - VISIBLE_ENTRY_COUNT - 1;
  const hiddenCount = isExpanded || isPrinting || olderCount < 3 ? 0 : olderCount;
  return (
    <div ref={ref} class="timeline">
      <div>
        <WhenLoaded query={entriesQuery}>
          {(entries) => (
            // biome-ignore lint/a11y/noNoninteractiveTabindex: The focus lets the keyboard scroll the conversation.
            <div role="log" aria-label={t.history} tabIndex={0}>
              {entries.toSpliced(1, hiddenCount).map((entry, index, visible) => (
                <Fragment key={entry.id}>
                  {index === 1 && hiddenCount > 0 && (
                    <button
                      type="button"
                      class="btn btn-sm btn-secondary w-100 mb-2"
                      onClick={() => setExpanded(true)}
                    >
                      {t.earlier({ count: hiddenCount })}
                    </button>
                  )}
                  {(index === 0 ||
                    formatDay(visible[index - 1]?.at ?? "", zone) !==
                      formatDay(entry.at, zone)) && (
                    <div class="timeline-day">{formatDay(entry.at, zone)}</div>
                  )}
                  <TimelineEntry
                    entry={entry}
                    ticket={ticket}
                    zone={zone}
                    isStaff={isStaff}
                  />
                </Fragment>
              ))}
            </div>
          )}
        </WhenLoaded>
        <div class="timeline-end" />
      </div>
    </div>
  );
}

export function TicketSummary({ ticket, isStaff }: Omit<Props, "zone">): VNode | null {
  const { id, mergedInto } = ticket;
  const comments = useAllPages("/tickets/{id}/comments", { path: { id } }).data;
  // Offer no summary if the conversation spans merged tickets. A summary covers only one ticket, because its reporter
  // may read it, so it would miss the other tickets' comments.
  if ((isStaff && mergedInto) || comments?.some(({ ticketId }) => ticketId !== id))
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

function TimelineEntry({
  entry,
  ticket,
  zone,
  isStaff,
}: Props & { entry: Entry }): VNode {
  const { authorId, authorName, at, body, changes } = entry;
  const isOwn = authorId === usePerson().me.id;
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
    <article class={`timeline-message ${isOwn ? "is-own" : ""}`}>
      {!isOwn && <Avatar name={authorName} userId={authorId} isSmall />}
      <div class={`timeline-bubble ${isInternal ? "is-internal" : ""}`}>
        <div class="d-flex flex-wrap align-items-center column-gap-2 small">
          <strong class={isOwn ? "visually-hidden" : ""}>{authorName}</strong>
          {changeSummary && (
            <Badge tone={isResolution ? "success" : "warning"}>{changeSummary}</Badge>
          )}
          {isInternal && <Badge tone="warning">{t.internal}</Badge>}
          {entry.isWithdrawal && <Badge tone="info">{danger.asksToWithdraw}</Badge>}
          {duplicate && (
            <Badge>
              {terms.numbered({ number: duplicate.number })} · {duplicate.unitName}
            </Badge>
          )}
        </div>
        <div class="prose">{body}</div>
        <Gallery files={entry.photos} />
        {isStaff && <DeniedDangerNote ticket={entry} />}
        <time dateTime={at}>{formatTime(at, zone)}</time>
      </div>
    </article>
  );
}
