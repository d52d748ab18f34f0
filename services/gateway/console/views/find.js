/** Finds the object of an id, and shows a choice if there are several. */
import { ApiError, api, toQueryString } from "../api.js";
import { html } from "../lit-html.js";
import { eventTable } from "./events.js";

/** No object has this id, or it is not a valid id. @param {unknown} error */
function none(error) {
  if (error instanceof ApiError && [404, 422].includes(error.status)) return undefined;
  throw error;
}

/** @param {string} path @returns {Promise<any>} */
const ask = (path) => api("GET", path).catch(none);

/** @param {{ id: string }} visit */
export async function find({ id }) {
  const part = encodeURIComponent(id);
  // The id of a dead letter contains its consumer and event: `search:0198…`.
  if (id.includes(":")) return go(`/dead-letters/${part}`);
  const [event, process, about] = await Promise.all([
    ask(`/ops/events/${part}`),
    ask(`/ops/sagas/${part}`),
    ask(`/ops/events${toQueryString({ aggregateId: id })}`),
  ]);
  if (event) return go(`/events/${part}`);
  if (process?.story || process?.items.length > 0) return go(`/sagas/${part}`);
  if (about?.items.length > 0)
    return html`<h1>Events about ${id}</h1> ${eventTable(about.items)}`;
  const operation = await ask(`/ops/replays/${part}`);
  if (operation) return go(`/bulk/${part}`);
  return html`<h1>Nothing found</h1>
    <p>The event log contains nothing with the id <code>${id}</code>.</p>
    <p class="hint">The log keeps events for EVENT_LOG_RETENTION_DAYS. Enter the complete id; ids of dead letters begin with the
    consumer.</p>`;
}

/**
 * Opens the latest event of a type. The demo's past is older than its accounts, and would look published days late, so
 * it is opened only if it is asked for by id.
 * @param {{ id: string, query: Record<string, string> }} visit
 */
export async function newest({ id: eventType, query }) {
  const since = query.aggregateId
    ? {}
    : { from: (await api("GET", "/users/me")).createdAt };
  const { items } = await api(
    "GET",
    `/ops/events${toQueryString({ ...since, ...query, eventType })}`,
  );
  if (items.length > 0) return go(`/events/${items[0].eventId}`);
  return html`<h1>${eventType}</h1>
    <p>The event log has no such event yet. This page opens it when it arrives.</p>`;
}

/** Replaces the history entry, so that the browser's back button skips this page. @param {string} place */
function go(place) {
  location.replace(`#${place}`);
  return html`<p class="hint">Found.</p>`;
}
