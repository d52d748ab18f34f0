/** The page with the audit log: what was done to dead letters, and who has paused what. */
import { api, queryOf } from "../client.js";
import { idOf, named } from "../id.js";
import { html } from "../lit-html.js";
import { drawPauses, loadPauses } from "../pauses.js";
import { detailOf, filter, gaps, older, table, when } from "../ui.js";

const ROUTE = "/audit";
const STEPS = [
  "archived",
  "edited",
  "replayed",
  "resolved",
  "discarded",
  "restored",
  "dropped",
];

/** @param {{ query: Record<string, string> }} visit */
export async function auditPage({ query }) {
  const { items, nextCursor, unavailable } = await api("GET", `/audit${queryOf(query)}`);
  const pauses = await loadPauses();
  return html`<h1>Audit</h1>
    <h2>Dead letters</h2>
    ${filter(ROUTE, query, [
      ["consumer", "Consumer"],
      ["actorId", "By"],
      ["step", "Step", STEPS],
    ])}
    ${table(items, [
      ["At", (/** @type {any} */ entry) => when(entry.at)],
      ["Step", (entry) => entry.step],
      ["By", (entry) => named(entry.actorId)],
      [
        "Dead letter",
        ({ deadLetterId: id }) => idOf(id, `#/dead-letters/${encodeURIComponent(id)}`),
      ],
      ["Detail", (entry) => detailOf(entry.detail)],
    ])}
    ${older(ROUTE, query, nextCursor)} ${gaps(unavailable)}
    <h2>Pauses</h2>
    ${drawPauses(pauses.history, pauses.unavailable)}`;
}
