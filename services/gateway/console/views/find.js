/**
 * The console's search by id. It opens the dead letter, event, saga or bulk operation that has the id, or lists the
 * events about the object with that id.
 */
import { ApiError, api, toQueryString } from "../api.js";
import { html } from "../lit-html.js";
import { drawEventTable } from "./events.js";

/**
 * Returns undefined if the API says that the id is unknown (404) or invalid (422), and rethrows all other errors.
 * @param {unknown} error
 */
function ignoreNotFound(error) {
  if (error instanceof ApiError && [404, 422].includes(error.status)) return undefined;
  throw error;
}

/** @param {string} path @returns {Promise<any>} */
const fetchIfExists = (path) => api("GET", path).catch(ignoreNotFound);

/** Matches an id as the console shows it, such as `…0000abcd` or `search:…0000abcd`. The dots are optional. */
const SHORT_ID = /^([\w-]{1,64}:)?(?:…|\.{3})?([0-9a-f]{8})$/;

/**
 * Returns the complete ids in the event log that end like a short id.
 * @param {string} id
 */
async function completeId(id) {
  const [, consumer = "", shortId] = SHORT_ID.exec(id) ?? [];
  if (!shortId) return [];
  /** @type {{ items: object[] }} */
  const { items } = await api("GET", `/ops/events${toQueryString({ shortId })}`);
  const ids = items
    .flatMap(Object.values)
    .filter((value) => value !== shortId && String(value).endsWith(shortId));
  return [...new Set(ids)].map((fullId) => consumer + fullId);
}

/** @param {{ id: string }} visit */
export async function find({ id }) {
  const routes = (await completeId(id)).map((fullId) => ({
    fullId,
    route: `/find/${encodeURIComponent(fullId)}`,
  }));
  if (routes.length > 1)
    return html`<h1>Several ids end like ${id}</h1>
      ${routes.map(({ fullId, route }) => html`<p><a href="#${route}"><code>${fullId}</code></a></p>`)}`;
  if (routes[0]) return redirect(routes[0].route);
  const encodedId = encodeURIComponent(id);
  // Only a dead letter's id contains a colon. It consists of the consumer's name and the event's id, as in
  // `search:0198…`.
  if (id.includes(":")) return redirect(`/dead-letters/${encodedId}`);
  const [event, saga, aggregateEvents] = await Promise.all([
    fetchIfExists(`/ops/events/${encodedId}`),
    fetchIfExists(`/ops/sagas/${encodedId}`),
    fetchIfExists(`/ops/events${toQueryString({ aggregateId: id })}`),
  ]);
  if (event) return redirect(`/events/${encodedId}`);
  if (saga?.story || saga?.items.length > 0) return redirect(`/sagas/${encodedId}`);
  if (aggregateEvents?.items.length > 0)
    return html`<h1>Events about ${id}</h1> ${drawEventTable(aggregateEvents.items)}`;
  const operation = await fetchIfExists(`/ops/replays/${encodedId}`);
  if (operation) return redirect(`/bulk/${encodedId}`);
  return html`<h1>Nothing found</h1>
    <p>The event log contains nothing with the id <code>${id}</code>.</p>
    <p class="hint">The log keeps events for EVENT_LOG_RETENTION_DAYS. A short id finds only the newest 100,000 events, so copy the
    complete id for an older one. Ids of dead letters begin with the consumer.</p>`;
}

/**
 * Opens the latest event of a type. Unless the query names an `aggregateId`, events older than the user's account are
 * skipped. This hides the demo's backdated events, which would appear to have been published days late.
 * @param {{ id: string, query: Record<string, string> }} visit
 */
export async function newest({ id: eventType, query }) {
  const timeFilter = query.aggregateId
    ? {}
    : { from: (await api("GET", "/users/me")).createdAt };
  const { items } = await api(
    "GET",
    `/ops/events${toQueryString({ ...timeFilter, ...query, eventType })}`,
  );
  if (items.length > 0) return redirect(`/events/${items[0].eventId}`);
  return html`<h1>${eventType}</h1>
    <p>The event log has no such event yet. This page opens it when it arrives.</p>`;
}

/**
 * Opens another page of the console. It replaces the history entry, so that the browser's back button skips the search.
 * @param {string} route
 */
function redirect(route) {
  location.replace(`#${route}`);
  return html`<p class="hint">Found.</p>`;
}
