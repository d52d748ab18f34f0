/** Publishes the events of a period again, after counting them. */
import { api, queryOf } from "../client.js";
import { html, nothing } from "../lit-html.js";
import { filter, gaps, table } from "../ui.js";

const ROUTE = "/republish";
const PATH = "/outbox/republish";

/**
 * Repeats the request until no events remain, because each service sends a limited number at a time.
 * @param {object} interval @returns {Promise<number>} number of rows to be sent
 */
async function sendAll(interval) {
  let sent = 0;
  for (;;) {
    const { items, remaining } = await api("POST", PATH, interval);
    const now = items.reduce(
      (/** @type {number} */ sum, /** @type {any} */ one) => sum + one.republished,
      0,
    );
    sent += now;
    if (remaining === 0 || now === 0) return sent;
  }
}

/** Common periods in hours. */
const HOURS = [1, 6, 24];
const HOUR_MS = 3_600_000;

/** @param {number} hours */
const sinceLink = (hours) => {
  const from = new Date(Date.now() - hours * HOUR_MS).toISOString();
  return html`<a href="#${ROUTE}${queryOf({ from })}">${hours} h</a> `;
};

/** @param {{ query: Record<string, string>, fail: (error: unknown) => void }} visit */
export async function republish({ query, fail }) {
  const { sent, ...chosen } = query;
  const counted = chosen.from
    ? await api("POST", PATH, { ...chosen, dryRun: true })
    : undefined;
  // Uses the end time of the count, because events sent again get a later publication time.
  const interval = { ...chosen, to: counted?.to };
  /** @type {{ service: string, found: number }[]} */
  const found = (counted?.items ?? []).filter((/** @type {any} */ one) => one.found > 0);
  const total = found.reduce((sum, one) => sum + one.found, 0);
  const send = () => {
    if (!confirm(`Send ${total} events again, to all their queues?`)) return;
    sendAll(interval).then((number) => {
      location.hash = `${ROUTE}${queryOf({ ...interval, sent: String(number) })}`;
    }, fail);
  };
  return html`<h1>Send again</h1>
    <p class="hint">
      Use this after the broker has lost its data, or a service was restored from a backup. Events that were already
      handled have no second effect. Enter times such as 2026-11-27T10:00:00Z, and start well before the loss.
    </p>
    <p>Count what was published in the last ${HOURS.map(sinceLink)}</p>
    ${filter(ROUTE, chosen, [
      ["from", "Published from"],
      ["to", "To (default: now)"],
      ["service", "By service"],
      ["eventType", "Event"],
    ])}
    ${sent === undefined ? nothing : html`<p class="notice" role="status">${sent} events will be sent again.</p>`}
    ${
      counted
        ? html`${table(
            found,
            [
              ["Service", (one) => one.service],
              ["Published then", (one) => one.found, "number"],
            ],
            "No events were published in this period.",
          )}
          ${total > 0 ? html`<p><button @click=${send}>Send ${total} again</button></p>` : nothing}
          ${gaps(counted.unavailable)}`
        : nothing
    }`;
}
