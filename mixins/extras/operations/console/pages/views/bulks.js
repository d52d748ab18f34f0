/** The page that lists the bulk operations. */

import { api, toQueryString } from "../client.js";
import { drawName } from "../id.js";
import { html } from "../lit-html.js";
import { describeFilter, VERBS } from "../start-bulk.js";
import {
  badge,
  drawFilterForm,
  drawNextPageLink,
  drawTime,
  pluralize,
  table,
} from "../ui.js";

const ROUTE = "/bulk";

/** @param {any} operation */
export const formatTitle = ({ verb, dryRun }) =>
  `${VERBS[/** @type {import("../start-bulk.js").Verb} */ (verb)].title}${dryRun ? ", dry run" : ""}`;
/** @param {any} operation */
export const describeSelection = ({ filter: operationFilter, named: idCount }) =>
  operationFilter ? describeFilter(operationFilter) : pluralize(idCount, "named letter");

/** @param {{ query: Record<string, string> }} visit */
export async function bulkListPage({ query }) {
  const { items, nextCursor } = await api("GET", `/replays${toQueryString(query)}`);
  return html`<h1>Bulk operations</h1>
    <p class="hint">Start one from a list of dead letters filtered by consumer, event or cause.</p>
    ${drawFilterForm(ROUTE, query, [
      ["verb", "What", Object.keys(VERBS)],
      [
        "status",
        "Status",
        ["selecting", "running", "paused", "stopping", "stopped", "done"],
      ],
    ])}
    ${table(
      items,
      [
        ["Begun", (/** @type {any} */ operation) => drawTime(operation.createdAt)],
        [
          "What",
          (operation) =>
            html`<a href="#${ROUTE}/${operation.id}">${formatTitle(operation)}</a>`,
        ],
        ["Status", (operation) => badge(operation.status)],
        ["Of", describeSelection],
        ["Selected", (operation) => operation.selected, "number"],
        ["Done", (operation) => operation.done, "number"],
        ["Refused", (operation) => operation.refused, "number"],
        ["By", (operation) => drawName(operation.startedBy)],
      ],
      "None matches.",
    )}
    ${drawNextPageLink(ROUTE, query, nextCursor)}`;
}
