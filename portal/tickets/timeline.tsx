/** Everything that has happened on a ticket, as a conversation. */
import { Fragment, type VNode } from "preact";
import { useState } from "preact/hooks";
import type { Ticket } from "../api/api.ts";
import { useAll } from "../api/hooks.ts";
import { Denial } from "../danger/advice.tsx";
import { t as danger } from "../danger/words.ts";
import { day, time } from "../language/format.ts";
import { texts } from "../language/texts.ts";
import { Avatar } from "../photos/avatar.tsx";
import { Gallery } from "../photos/gallery.tsx";
import { useIsPrinting } from "../print/print.tsx";
import { usePerson } from "../shell/person.ts";
import { ThreadSummary } from "../summary/summary.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { Badge } from "../ui/page.tsx";
import { type Change, type Entry, listEntries } from "./entries.ts";
import { categories, formatVisit, priorities, terms } from "./terms.tsx";
import { t } from "./words.ts";

const changeTexts = texts("tickets/changes");

/** A long timeline shows the report and this many of the newest entries. */
const NEWEST = 10;

interface Props {
  ticket: Ticket;
  zone: string | undefined;
  isStaff: boolean;
}

export function Timeline({ ticket, zone, isStaff }: Props): VNode {
  const input = { path: { id: ticket.id } };
  const comments = useAll("/tickets/{id}/comments", input);
  const photos = useAll("/tickets/{id}/attachments", input);
  const history = useAll("/tickets/{id}/history", input);
  const lists = [comments, photos, history];
  const loaded = {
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
  const [isUnfolded, setUnfolded] = useState(false);
  const isPrinting = useIsPrinting();
  const earlier = (loaded.data?.length ?? 0) - NEWEST - 1;
  const folded = isUnfolded || isPrinting || earlier < 3 ? 0 : earlier;
  // A summary covers one ticket, because its reporter may read it. It would miss what was said on the merged ones.
  const isSpread =
    (isStaff && ticket.mergedInto) ||
    comments.data?.some(({ ticketId }) => ticketId !== ticket.id);
  return (
    <div class="timeline">
      {!isSpread && (
        <ThreadSummary type="ticket" id={ticket.id} comments={comments.data} />
      )}
      <Loaded from={loaded}>
        {(entries) => (
          <div role="log" aria-label={t.history}>
            {entries.toSpliced(1, folded).map((entry, index, shown) => (
              <Fragment key={entry.id}>
                {index === 1 && folded > 0 && (
                  <button
                    type="button"
                    class="btn btn-sm btn-secondary w-100 mb-2"
                    onClick={() => setUnfolded(true)}
                  >
                    {t.earlier({ count: folded })}
                  </button>
                )}
                {(index === 0 ||
                  day(shown[index - 1]?.at ?? "", zone) !== day(entry.at, zone)) && (
                  <div class="timeline-day">{day(entry.at, zone)}</div>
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
      </Loaded>
      <div class="timeline-end" />
    </div>
  );
}

function describeChange({ field, from, to }: Change, zone: string | undefined): string {
  if (field === "status")
    return changeTexts.status({
      to: to === "open" && from === "in_progress" ? "paused" : (to ?? ""),
    });
  const formats: Record<string, (value: string) => string | undefined> = {
    visitAt: (value) => formatVisit(value, zone),
    deferUntil: (value) => day(value, zone),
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
  const changed = changes.map((change) => describeChange(change, zone)).join(" · ");
  const isInternal = entry.visibility === "internal";
  if (entry.isEvent)
    return (
      <p class="timeline-event">
        <strong>{changed}</strong> {body}{" "}
        <span class="text-nowrap">
          · {authorName && `${t.by({ name: authorName })}, `}
          {time(at, zone)}
        </span>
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
          {changed && (
            <Badge tone={isResolution ? "success" : "warning"}>{changed}</Badge>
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
        <Gallery of={entry.photos} />
        {isStaff && <Denial of={entry} />}
        <time dateTime={at}>{time(at, zone)}</time>
      </div>
    </article>
  );
}
