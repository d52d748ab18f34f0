/** Operators' actions on dead letters, and their pauses. */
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
export async function audit({ query }) {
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
      ["At", (/** @type {any} */ step) => when(step.at)],
      ["Step", (step) => step.step],
      ["By", (step) => named(step.actorId)],
      [
        "Dead letter",
        ({ deadLetterId: id }) => idOf(id, `#/dead-letters/${encodeURIComponent(id)}`),
      ],
      ["Detail", (step) => detailOf(step.detail)],
    ])}
    ${older(ROUTE, query, nextCursor)} ${gaps(unavailable)}
    <h2>Pauses</h2>
    ${drawPauses(pauses.history, pauses.unavailable)}`;
}
