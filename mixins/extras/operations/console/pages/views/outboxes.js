/** The page that shows how many events wait in each service's outbox, and lists the events that can't be published. */
import { api } from "../client.js";
import { drawId } from "../id.js";
import { html } from "../lit-html.js";
import { drawOutbox, drawRelay, drawRetryAndDiscard } from "../sections.js";
import { drawTime, table } from "../ui.js";

/** @typedef {Record<"service" | "id" | "eventId" | "eventType" | "failedAt" | "failure", string>} FailedRow */

/** @param {import("../shell.js").Visit} visit */
export async function outboxesPage(visit) {
  const [relays, failed] = await Promise.all([
    api("GET", "/relays"),
    api("GET", "/outbox/failed"),
  ]);
  return html`<h1>Outboxes</h1>
    ${drawOutbox(relays, true)}
    <h2>Events that can't be published</h2>
    ${table(
      /** @type {FailedRow[]} */ (failed.items),
      [
        ["Service", (row) => row.service],
        ["Event", (row) => html`${row.eventType} ${drawId(row.eventId)}`],
        ["Since", (row) => drawTime(row.failedAt)],
        ["Why", (row) => row.failure],
        ["Steps", (row) => drawRetryAndDiscard("/outbox", row, visit)],
      ],
      "There are none.",
    )}
    <h2>Relay</h2>
    ${drawRelay(relays)}`;
}
