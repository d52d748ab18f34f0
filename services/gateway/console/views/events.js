/** The console's page that lists and filters the events in the event log. */
import { api, toQueryString } from "../api.js";
import { drawId, drawName } from "../id.js";
import { html } from "../lit-html.js";
import { drawFilterForm, drawNextPageLink, drawTime, table } from "../ui.js";

const ROUTE = "/events";

/** @param {any[]} items */
export const drawEventTable = (items) =>
  table(
    items,
    [
      ["At", (/** @type {any} */ event) => drawTime(event.timestamp)],
      [
        "Event",
        (event) => html`<a href="#/events/${event.eventId}">${event.eventType}</a>`,
      ],
      ["From", (event) => event.producer],
      ["By", (event) => drawName(event.actorId)],
      [
        "About",
        ({ aggregateId: id }) =>
          drawId(id, `#/events${toQueryString({ aggregateId: id })}`),
      ],
      ["Version", (event) => event.aggregateVersion, "number"],
    ],
    "None matches.",
  );

/** @param {{ query: Record<string, string> }} visit */
export async function events({ query }) {
  const { items, nextCursor } = await api("GET", `/ops/events${toQueryString(query)}`);
  return html`<h1>Events</h1>
    ${drawFilterForm(ROUTE, query, [
      ["eventType", "Type"],
      ["aggregateId", "About (id)"],
      ["correlationId", "Request (id)"],
      ["from", "From (UTC)", "day"],
      ["to", "Before (UTC)", "day"],
    ])}
    ${drawEventTable(items)} ${drawNextPageLink(ROUTE, query, nextCursor)}`;
}
