/** The page with the audit log: what was done to dead letters, and who has paused what. */
import { api, toQueryString } from "../client.js";
import { drawId, drawName } from "../id.js";
import { html } from "../lit-html.js";
import { drawPauses, loadPauses } from "../pauses.js";
import {
  drawAuditDetail,
  drawFilterForm,
  drawNextPageLink,
  drawTime,
  drawUnavailable,
  table,
} from "../ui.js";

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
  const { items, nextCursor, unavailable } = await api(
    "GET",
    `/audit${toQueryString(query)}`,
  );
  const pauses = await loadPauses();
  return html`<h1>Audit</h1>
    <h2>Dead letters</h2>
    ${drawFilterForm(ROUTE, query, [
      ["consumer", "Consumer"],
      ["actorId", "By"],
      ["step", "Step", STEPS],
    ])}
    ${table(items, [
      ["At", (/** @type {any} */ entry) => drawTime(entry.at)],
      ["Step", (entry) => entry.step],
      ["By", (entry) => drawName(entry.actorId)],
      [
        "Dead letter",
        ({ deadLetterId: id }) => drawId(id, `#/dead-letters/${encodeURIComponent(id)}`),
      ],
      ["Detail", (entry) => drawAuditDetail(entry.detail)],
    ])}
    ${drawNextPageLink(ROUTE, query, nextCursor)} ${drawUnavailable(unavailable)}
    <h2>Pauses</h2>
    ${drawPauses(pauses.history, pauses.unavailable)}`;
}
