/**
 * The view that tickets and direct messages share. Like a messenger, it fills the window, and only the timeline
 * scrolls.
 */
import { ArrowDown, ChevronDown } from "lucide-preact";
import { type ComponentChildren, Fragment, type VNode } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Loadable } from "../api/hooks.ts";
import { formatDay } from "../language/format.ts";
import { NotificationBell } from "../shell/bell.tsx";
import { closeOnBack } from "../ui/close-on-back.ts";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Page } from "../ui/page.tsx";
import { announce } from "../ui/toast.tsx";
import { useReadingPosition } from "./use-reading-position.ts";
import { t } from "./words.ts";

export interface TimelineItem {
  id: string;
  at: string;
  view: VNode;
  /** What a screen reader says if the item arrives while the conversation is open. */
  news?: string | undefined;
  /** Whether the user has caused the item, who then needs no sign of it. */
  isOwn?: boolean;
}

interface Props {
  title: string;
  subtitle?: ComponentChildren;
  back: string;
  actions?: ComponentChildren;
  /** Stays in view above the timeline. It is meant for safety advice. */
  notice?: ComponentChildren;
  /** A large screen shows `content` in a side column. A small one shows `summary`, which opens `content`. */
  details?: { summary: ComponentChildren; content: ComponentChildren } | undefined;
  /** The timeline's name for screen readers. */
  label: string;
  /** The timeline's items, oldest first. */
  items: Loadable<TimelineItem[]>;
  zone?: string | undefined;
  /** Shown above the first item. */
  intro?: ComponentChildren;
  /** True if the user had read everything before, so that only a later arrival gets the sign of a new message. */
  wasRead?: boolean;
  /** Rendered only while the newest item is in view, for components that mark something as read. */
  whenRead: ComponentChildren;
  /** The reply form. */
  children: ComponentChildren;
}

/** Scrolls the open conversation to its newest item. */
export const showNewest = (): void =>
  document
    .querySelector(".timeline-end")
    ?.scrollIntoView({ block: "nearest", behavior: "instant" });

export function Conversation(props: Props): VNode {
  const { details, items, zone } = props;
  const [isOpen, setOpen] = useState(false);
  useEffect(() => (isOpen ? closeOnBack(() => setOpen(false)) : undefined), [isOpen]);
  const timeline = useRef<HTMLDivElement>(null);
  const isAtEnd = useReadingPosition(timeline, Boolean(items.data));
  const [hasUnseen, hasArrivals] = useArrivals(items.data, isAtEnd === true && !isOpen);
  const showsSign =
    hasUnseen &&
    (hasArrivals || !props.wasRead) &&
    isAtEnd !== undefined &&
    items.data?.some(({ news, isOwn }) => news && !isOwn);
  // In a window that is so low that the whole page scrolls, the page opens at its end, unless it begins with advice.
  useLayoutEffect(() => {
    if (items.data && !props.notice) showNewest();
  }, [Boolean(items.data)]);
  function showUnseen(): void {
    setOpen(false);
    requestAnimationFrame(() => {
      showNewest();
      timeline.current
        ?.querySelector<HTMLElement>("[role=log]")
        ?.focus({ preventScroll: true });
    });
  }
  return (
    <Page
      title={props.title}
      subtitle={props.subtitle}
      back={props.back}
      actions={
        <>
          {props.actions}
          <div class="d-lg-none">
            <NotificationBell />
          </div>
        </>
      }
    >
      <div class={`conversation ${isOpen ? "is-open" : ""}`}>
        {details && (
          <button
            type="button"
            class="status-line"
            aria-expanded={isOpen}
            onClick={() => setOpen(!isOpen)}
          >
            {details.summary}
            <ChevronDown aria-hidden="true" />
          </button>
        )}
        {props.notice && (
          // biome-ignore lint/a11y/noNoninteractiveTabindex: The focus lets the keyboard scroll the notice.
          <div class="conversation-notice" tabIndex={0}>
            {props.notice}
          </div>
        )}
        {details && <div class="conversation-details">{details.content}</div>}
        <div ref={timeline} class="timeline">
          <div>
            {props.intro}
            <WhenLoaded query={items}>
              {(shownItems) => (
                // The log is silent, because a screen reader would read all of it again whenever a dialog closes.
                // biome-ignore lint/a11y/noNoninteractiveTabindex: The focus lets the keyboard scroll the timeline.
                <div role="log" aria-live="off" aria-label={props.label} tabIndex={0}>
                  {shownItems.map(({ id, at, view }, index) => (
                    <Fragment key={id}>
                      {(index === 0 ||
                        formatDay(shownItems[index - 1]?.at ?? "", zone) !==
                          formatDay(at, zone)) && (
                        <div class="timeline-day">{formatDay(at, zone)}</div>
                      )}
                      {view}
                    </Fragment>
                  ))}
                </div>
              )}
            </WhenLoaded>
            <div class="timeline-end" />
          </div>
        </div>
        {showsSign && (
          <button
            type="button"
            class="new-message btn btn-primary rounded-pill shadow"
            onClick={showUnseen}
          >
            <ArrowDown aria-hidden="true" /> {t.newMessage}
          </button>
        )}
        {isAtEnd && !hasUnseen && props.whenRead}
        <div class="conversation-foot">{props.children}</div>
      </div>
    </Page>
  );
}

/**
 * Announces what is added to the conversation, and follows it while the end of the timeline is in view.
 * @returns whether the user has yet to see the newest item, and whether anything has arrived since the opening. The first
 * starts as true, because advice in large text can push the whole timeline off the screen.
 */
function useArrivals(
  items: readonly TimelineItem[] | undefined,
  isEndInView: boolean,
): [hasUnseen: boolean, hasArrivals: boolean] {
  const [hasArrivals, setArrived] = useState(false);
  const knownNews = useRef<Map<string, string | undefined> | undefined>(undefined);
  const openedUpTo = useRef<string | undefined>(undefined);
  const [hasUnseen, setUnseen] = useState(true);
  useLayoutEffect(() => {
    if (!items) return;
    const known = knownNews.current;
    knownNews.current = new Map(items.map(({ id, news }) => [id, news]));
    openedUpTo.current ??= items.at(-1)?.at ?? "";
    if (!known) return;
    // Earlier items that the user loads are no news. A known item is, if a photo was added to it.
    const arrivals = items.filter(
      ({ id, at, news }) =>
        news &&
        (known.has(id) ? news !== known.get(id) : at > (openedUpTo.current ?? "")),
    );
    if (arrivals.some(({ isOwn }) => !isOwn)) setArrived(true);
    for (const { news = "" } of arrivals) announce(news);
    if (arrivals.length > 0 && isEndInView) showNewest();
    setUnseen(
      (wasUnseen) => !isEndInView && (wasUnseen || arrivals.some(({ isOwn }) => !isOwn)),
    );
  });
  return [hasUnseen, hasArrivals];
}
