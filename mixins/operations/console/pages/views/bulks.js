/** The page that lists the bulk operations. */

import { api, queryOf } from "../client.js";
import { named } from "../id.js";
import { html } from "../lit-html.js";
import { filterWords, VERBS } from "../start-bulk.js";
import { badge, count, filter, older, table, when } from "../ui.js";

const ROUTE = "/bulk";

/** @param {any} operation */
export const formatTitle = ({ verb, dryRun }) =>
  `${VERBS[/** @type {import("../start-bulk.js").Verb} */ (verb)].title}${dryRun ? ", dry run" : ""}`;
/** @param {any} operation */
export const describeSelection = ({ filter: operationFilter, named: idCount }) =>
  operationFilter ? filterWords(operationFilter) : count(idCount, "named letter");

/** @param {{ query: Record<string, string> }} visit */
export async function bulkListPage({ query }) {
  const { items, nextCursor } = await api("GET", `/replays${queryOf(query)}`);
  return html`<h1>Bulk operations</h1>
    <p class="hint">Start one from a list of dead letters filtered by consumer, event or cause.</p>
    ${filter(ROUTE, query, [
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
        ["Begun", (/** @type {any} */ operation) => when(operation.createdAt)],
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
        ["By", (operation) => named(operation.startedBy)],
      ],
      "None matches.",
    )}
    ${older(ROUTE, query, nextCursor)}`;
}
