/** The page that counts the events of a period, and then publishes them again. */
import { api, toQueryString } from "../client.js";
import { html, nothing } from "../lit-html.js";
import { drawFilterForm, drawUnavailable, table } from "../ui.js";

const ROUTE = "/republish";
const PATH = "/outbox/republish";

/**
 * Publishes the events of a period again. It repeats the request until none remain, because each service handles a
 * limited number of events per request.
 * @param {object} interval
 * @returns {Promise<number>} the number of events that the relay will send again
 */
async function sendAll(interval) {
  let sentCount = 0;
  for (;;) {
    const { items, remaining } = await api("POST", PATH, interval);
    const batchCount = items.reduce(
      (/** @type {number} */ sum, /** @type {any} */ item) => sum + item.republished,
      0,
    );
    sentCount += batchCount;
    if (remaining === 0 || batchCount === 0) return sentCount;
  }
}

/** The periods that the page offers as links, such as the last 6 hours. */
const SHORTCUT_HOURS = [1, 6, 24];
const HOUR_MS = 3_600_000;

/** @param {number} hours */
const drawShortcut = (hours) => {
  const from = new Date(Date.now() - hours * HOUR_MS).toISOString();
  return html`<a href="#${ROUTE}${toQueryString({ from })}">${hours} h</a> `;
};

/** @param {{ query: Record<string, string>, fail: (error: unknown) => void }} visit */
export async function republishPage({ query, fail }) {
  const { sent: sentCount, ...filters } = query;
  const countResult = filters.from
    ? await api("POST", PATH, { ...filters, dryRun: true })
    : undefined;
  // Use the end time that the count has used. A republished event gets a new publication time, so with a later end it
  // would be selected again.
  const interval = { ...filters, to: countResult?.to };
  /** @type {{ service: string, found: number }[]} */
  const servicesWithEvents = (countResult?.items ?? []).filter(
    (/** @type {any} */ item) => item.found > 0,
  );
  const total = servicesWithEvents.reduce((sum, item) => sum + item.found, 0);
  const send = () => {
    if (!confirm(`Send ${total} events again, to all their queues?`)) return;
    sendAll(interval).then((number) => {
      location.hash = `${ROUTE}${toQueryString({ ...interval, sent: String(number) })}`;
    }, fail);
  };
  return html`<h1>Send again</h1>
    <p class="hint">
      Use this after the broker has lost its data, or a service was restored from a backup. Events that were already
      handled have no second effect. Enter times such as 2026-11-27T10:00:00Z, and start well before the loss.
    </p>
    <p>Count what was published in the last ${SHORTCUT_HOURS.map(drawShortcut)}</p>
    ${drawFilterForm(ROUTE, filters, [
      ["from", "Published from"],
      ["to", "To (default: now)"],
      ["service", "By service"],
      ["eventType", "Event"],
    ])}
    ${sentCount === undefined ? nothing : html`<p class="notice" role="status">${sentCount} events will be sent again.</p>`}
    ${
      countResult
        ? html`${table(
            servicesWithEvents,
            [
              ["Service", (item) => item.service],
              ["Published then", (item) => item.found, "number"],
            ],
            "No events were published in this period.",
          )}
          ${total > 0 ? html`<p><button @click=${send}>Send ${total} again</button></p>` : nothing}
          ${drawUnavailable(countResult.unavailable)}`
        : nothing
    }`;
}
