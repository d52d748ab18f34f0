/** What each service has yet to publish, and the events that can't be published. */
import { api, command, mayChange } from "../client.js";
import { idOf } from "../id.js";
import { html, nothing } from "../lit-html.js";
import { drawOutbox, drawRelay } from "../sections.js";
import { table, when } from "../ui.js";

/** @typedef {Record<"service" | "id" | "eventId" | "eventType" | "failedAt" | "failure", string>} FailedRow */

/** @param {import("../shell.js").Visit} visit */
export async function outboxes({ reload, fail }) {
  const [relays, failed] = await Promise.all([
    api("GET", "/relays"),
    api("GET", "/outbox/failed"),
  ]);
  /** @param {FailedRow} row @param {string} verb */
  const act = ({ service, id }, verb, body = {}) =>
    command(`/outbox/${service}/${id}/${verb}`, body).then(reload, fail);
  /** @param {FailedRow} row */
  const discard = (row) => {
    const reason = prompt("Reason for discarding it:");
    if (reason) void act(row, "discard", { reason });
  };
  /** @param {FailedRow} row */
  const buttons = (
    row,
  ) => html`<button @click=${() => act(row, "retry")}>Try again</button>
    <button @click=${() => discard(row)}>Discard</button>`;
  return html`<h1>Outboxes</h1>
    ${drawOutbox(relays, true)}
    <h2>Events that can't be published</h2>
    ${table(
      /** @type {FailedRow[]} */ (failed.items),
      [
        ["Service", (row) => row.service],
        ["Event", (row) => html`${row.eventType} ${idOf(row.eventId)}`],
        ["Since", (row) => when(row.failedAt)],
        ["Why", (row) => row.failure],
        ["Steps", (row) => (mayChange() ? buttons(row) : nothing)],
      ],
      "There are none.",
    )}
    <h2>Relay</h2>
    ${drawRelay(relays)}`;
}
