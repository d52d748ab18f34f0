/** Shows events as a tree: each below its cause, with the time it took. */
import { drawId } from "./id.js";
import { html, nothing } from "./lit-html.js";
import { duration } from "./timeline.js";
import { drawTime } from "./ui.js";

/** @typedef {{ event: any, depth: number, ms: number, sinceCause: number | undefined }} Row */

/** @param {any[]} items in the order of their ids @returns {Row[]} */
function treeOf(items) {
  const byId = new Map(items.map((event) => [event.eventId, event]));
  const start = Math.min(...items.map(({ timestamp }) => Date.parse(timestamp)));
  /** @type {Row[]} */
  const rows = [];
  const add = (/** @type {any} */ event, /** @type {number} */ depth) => {
    const ms = Date.parse(event.timestamp);
    const cause = byId.get(event.causationId);
    rows.push({
      event,
      depth,
      ms: ms - start,
      sinceCause: cause && ms - Date.parse(cause.timestamp),
    });
    for (const next of items)
      if (next.causationId === event.eventId && next !== event) add(next, depth + 1);
  };
  for (const event of items) if (!byId.has(event.causationId)) add(event, 0);
  return rows;
}

/**
 * The bar from the cause to the event, relative to the total time. It is always wide enough to be visible. @param {Row}
 * row @param {number} total
 */
function bar({ ms, sinceCause = 0 }, total) {
  const from = ((ms - sinceCause) / total) * 100;
  const width = Math.max(1, (sinceCause / total) * 100);
  return html`<svg class="bar" viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true">
    <rect x=${Math.min(99, from)} y="2" width=${width} height="6"></rect>
  </svg>`;
}

/** @param {any[]} items */
export function flow(items) {
  if (items.length === 0) return html`<p class="empty">No events found.</p>`;
  const rows = treeOf(items);
  const total = Math.max(1, ...rows.map(({ ms }) => ms));
  return html`<p class="hint">Started ${drawTime(items[0].timestamp)}; ${items.length === 1 ? "one event" : `${items.length} events within ${duration(total)}`}.</p>
    <ol class="flow">
      ${rows.map(
        (row) => html`<li class="depth-${Math.min(row.depth, 6)}">
          <a href="#/events/${row.event.eventId}">${row.event.eventType}</a>
          <span class="about">${row.event.producer ?? ""} ${row.event.aggregateId ? drawId(row.event.aggregateId) : nothing}</span>
          ${bar(row, total)}
          <span class="since">${row.ms === 0 ? "start" : `+${duration(row.ms)}`}</span>
        </li>`,
      )}
    </ol>`;
}
