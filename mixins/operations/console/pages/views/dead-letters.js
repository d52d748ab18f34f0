/** The list of dead letters, with bulk operations for the current filter. */

import { begin } from "../bulk-words.js";
import { api, mayChange, queryOf } from "../client.js";
import { html, nothing } from "../lit-html.js";
import { badge, filter, gaps, older, table, when } from "../ui.js";

const ROUTE = "/dead-letters";
const STATUSES = ["open", "replaying", "resolved", "discarded"];

const HINT = html`<p class="hint">Filter by consumer, event or cause to replay or discard all matching dead letters.</p>`;

/** @param {Record<string, string>} chosen @param {string | undefined} status @param {(error: unknown) => void} fail */
function verbs(chosen, status, fail) {
  const may = (/** @type {string} */ of) => status === undefined || status === of;
  /** @param {import("../bulk-words.js").Verb} verb @param {boolean} [dryRun] */
  const act = (verb, dryRun) => () =>
    void begin(verb, chosen, { ...(dryRun && { dryRun }) }).catch(fail);
  return html`<p class="verbs">
    ${
      may("open")
        ? html`<button @click=${act("replay", true)}>Preview a replay of all open ones</button>
            <button @click=${act("replay")}>Replay all open ones</button>
            <button @click=${act("discard")}>Discard all open ones</button>`
        : nothing
    }
    ${may("discarded") ? html`<button @click=${act("restore")}>Restore all discarded</button>` : nothing}
  </p>`;
}

/** @param {{ query: Record<string, string>, fail: (error: unknown) => void }} visit */
export async function deadLetters({ query, fail }) {
  const { items, nextCursor, unavailable } = await api(
    "GET",
    `/dead-letters${queryOf(query)}`,
  );
  const { cursor: _, status, ...chosen } = query;
  return html`<h1>Dead letters</h1>
    ${filter(ROUTE, query, [
      ["consumer", "Consumer"],
      ["eventType", "Event"],
      ["fingerprint", "Cause"],
      ["status", "Status", STATUSES],
    ])}
    ${mayChange() ? (Object.keys(chosen).length > 0 ? verbs(chosen, status, fail) : HINT) : nothing}
    ${table(
      items,
      [
        ["Status", (/** @type {any} */ letter) => badge(letter.status)],
        ["Consumer", (letter) => letter.consumer],
        [
          "Event",
          (letter) =>
            html`<a href="#/dead-letters/${encodeURIComponent(letter.id)}">${letter.eventType}</a>`,
        ],
        ["Why", (letter) => `${letter.code}: ${letter.message}`],
        ["Edited", (letter) => (letter.edited ? "yes" : "")],
        ["Dead since", (letter) => when(letter.deadAt)],
      ],
      "None matches.",
    )}
    ${older(ROUTE, query, nextCursor)} ${gaps(unavailable)}`;
}
