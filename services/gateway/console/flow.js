/** Shows related events as a tree. Each event appears below the event that caused it, with the time between the two. */
import { drawId } from "./id.js";
import { html, nothing } from "./lit-html.js";
import { formatDuration } from "./timeline.js";
import { drawTime } from "./ui.js";

/**
 * One row of the tree. `ms` is the time since the first event, and `sinceCause` the time since the causing event.
 * @typedef {{ event: any, depth: number, ms: number, sinceCause: number | undefined }} Row
 */

/**
 * Returns one row per event, ordered so that each event is followed by the events that it caused.
 * @param {any[]} items the events, sorted by id
 * @returns {Row[]}
 */
function buildTreeRows(items) {
  const byId = new Map(items.map((event) => [event.eventId, event]));
  const start = Math.min(...items.map(({ timestamp }) => Date.parse(timestamp)));
  /** @type {Row[]} */
  const rows = [];
  const addRow = (/** @type {any} */ event, /** @type {number} */ depth) => {
    const ms = Date.parse(event.timestamp);
    const cause = byId.get(event.causationId);
    rows.push({
      event,
      depth,
      ms: ms - start,
      sinceCause: cause && ms - Date.parse(cause.timestamp),
    });
    for (const candidate of items)
      if (candidate.causationId === event.eventId && candidate !== event)
        addRow(candidate, depth + 1);
  };
  for (const event of items) if (!byId.has(event.causationId)) addRow(event, 0);
  return rows;
}

/**
 * Renders a bar for the time from an event's cause to the event. The bar is at least 1 % wide, so that it stays
 * visible.
 * @param {Row} row
 * @param {number} totalMs the time that the full width stands for
 */
function renderBar({ ms, sinceCause = 0 }, totalMs) {
  const from = ((ms - sinceCause) / totalMs) * 100;
  const width = Math.max(1, (sinceCause / totalMs) * 100);
  return html`<svg class="bar" viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true">
    <rect x=${Math.min(99, from)} y="2" width=${width} height="6"></rect>
  </svg>`;
}

/**
 * Renders the tree of the given events.
 * @param {any[]} items
 */
export function renderFlow(items) {
  if (items.length === 0) return html`<p class="empty">No events found.</p>`;
  const rows = buildTreeRows(items);
  const totalMs = Math.max(1, ...rows.map(({ ms }) => ms));
  return html`<p class="hint">Started ${drawTime(items[0].timestamp)}; ${items.length === 1 ? "one event" : `${items.length} events within ${formatDuration(totalMs)}`}.</p>
    <ol class="flow">
      ${rows.map(
        (row) => html`<li class="depth-${Math.min(row.depth, 6)}">
          <a href="#/events/${row.event.eventId}">${row.event.eventType}</a>
          <span class="about">${row.event.producer ?? ""} ${row.event.aggregateId ? drawId(row.event.aggregateId) : nothing}</span>
          ${renderBar(row, totalMs)}
          <span class="since">${row.ms === 0 ? "start" : `+${formatDuration(row.ms)}`}</span>
        </li>`,
      )}
    </ol>`;
}
