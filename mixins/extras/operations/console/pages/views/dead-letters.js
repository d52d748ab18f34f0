/** The page that lists dead letters, with buttons that start a bulk operation for the current filter. */

import { api, mayChange, toQueryString } from "../client.js";
import { html, nothing } from "../lit-html.js";
import { confirmAndStart } from "../start-bulk.js";
import {
  badge,
  drawFilterForm,
  drawNextPageLink,
  drawTime,
  drawUnavailable,
  table,
} from "../ui.js";

const ROUTE = "/dead-letters";
const STATUSES = ["open", "replaying", "resolved", "discarded"];

const HINT = html`<p class="hint">Filter by consumer, event or cause to replay or discard all matching dead letters.</p>`;

/** @param {Record<string, string>} filters @param {string | undefined} status @param {(error: unknown) => void} fail */
function drawBulkButtons(filters, status, fail) {
  const includesStatus = (/** @type {string} */ candidate) =>
    status === undefined || status === candidate;
  /** @param {import("../start-bulk.js").Verb} verb @param {boolean} [dryRun] */
  const act = (verb, dryRun) => () =>
    void confirmAndStart(verb, filters, { ...(dryRun && { dryRun }) }).catch(fail);
  return html`<p class="verbs">
    ${
      includesStatus("open")
        ? html`<button @click=${act("replay", true)}>Preview a replay of all open ones</button>
            <button @click=${act("replay")}>Replay all open ones</button>
            <button @click=${act("discard")}>Discard all open ones</button>`
        : nothing
    }
    ${includesStatus("discarded") ? html`<button @click=${act("restore")}>Restore all discarded</button>` : nothing}
  </p>`;
}

/** @param {{ query: Record<string, string>, fail: (error: unknown) => void }} visit */
export async function deadLetterListPage({ query, fail }) {
  const { items, nextCursor, unavailable } = await api(
    "GET",
    `/dead-letters${toQueryString(query)}`,
  );
  const { cursor: _, status, ...filters } = query;
  return html`<h1>Dead letters</h1>
    ${drawFilterForm(ROUTE, query, [
      ["consumer", "Consumer"],
      ["eventType", "Event"],
      ["fingerprint", "Cause"],
      ["status", "Status", STATUSES],
    ])}
    ${mayChange() ? (Object.keys(filters).length > 0 ? drawBulkButtons(filters, status, fail) : HINT) : nothing}
    ${table(
      items,
      [
        ["Status", (/** @type {any} */ deadLetter) => badge(deadLetter.status)],
        ["Consumer", (deadLetter) => deadLetter.consumer],
        [
          "Event",
          (deadLetter) =>
            html`<a href="#/dead-letters/${encodeURIComponent(deadLetter.id)}">${deadLetter.eventType}</a>`,
        ],
        ["Why", (deadLetter) => `${deadLetter.code}: ${deadLetter.message}`],
        ["Edited", (deadLetter) => (deadLetter.edited ? "yes" : "")],
        ["Dead since", (deadLetter) => drawTime(deadLetter.deadAt)],
      ],
      "None matches.",
    )}
    ${drawNextPageLink(ROUTE, query, nextCursor)} ${drawUnavailable(unavailable)}`;
}
