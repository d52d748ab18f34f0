/** Small components and formatting functions that the console's pages share. */
import { drawId, isId } from "./id.js";
import { html, nothing } from "./lit-html.js";

/** @typedef {import("lit-html").TemplateResult | typeof nothing | string | number | null | undefined} Content */

/**
 * Renders a time such as `2027-01-05 09:30:00`, or a dash if there is none.
 * @param {string | null | undefined} time in ISO 8601
 */
export const drawTime = (time) =>
  time
    ? html`<time datetime=${time} title=${time}>${time.replace("T", " ").slice(0, 19)}</time>`
    : "–";

/**
 * Formats the time of day as `12:03:04 UTC`. The console shows all times in UTC.
 * @param {number} ms
 */
export const formatClock = (ms) => `${new Date(ms).toISOString().slice(11, 19)} UTC`;

/**
 * Says how long ago a time was, such as `3 h ago`.
 * @param {string | number} time in ISO 8601, or in milliseconds since 1970
 */
export function formatAgo(time) {
  const seconds = Math.max(0, Math.round((Date.now() - new Date(time).getTime()) / 1000));
  if (seconds < 60) return `${seconds} s ago`;
  if (seconds < 3600) return `${Math.floor(seconds / 60)} min ago`;
  return seconds < 48 * 3600
    ? `${Math.floor(seconds / 3600)} h ago`
    : `${Math.floor(seconds / 86_400)} days ago`;
}

/**
 * Renders how long ago a time was, such as `3 h ago`, with the exact time as a tooltip.
 * @param {string} time in ISO 8601
 */
export const drawAgo = (time) => html`<span title=${time}>${formatAgo(time)}</span>`;

/**
 * Renders the duration since a time, such as `3 h`, with the exact time as a tooltip.
 * @param {string | null | undefined} time in ISO 8601
 */
export const drawTimeSince = (time) =>
  time ? html`<span title=${time}>${formatAgo(time).replace(" ago", "")}</span>` : "–";

/**
 * The CSS class that colours the badge of each status.
 * @type {Record<string, string>}
 */
const STATUS_COLOURS = {
  ...assignColour("good", [
    "up",
    "ready",
    "fits",
    "done",
    "published",
    "resolved",
    "holder",
    "ignored",
    "balance",
    "idle",
  ]),
  ...assignColour("wait", [
    "degraded",
    "blocked",
    "stalled",
    "waiting",
    "selecting",
    "running",
    "stopping",
    "stopped",
    "retrying",
    "replaying",
    "pending",
    "standby",
    "discarded",
    "silent",
    "paused",
  ]),
  ...assignColour("bad", [
    "down",
    "unavailable",
    "dead",
    "refused",
    "open",
    "failed",
    "unroutable",
    "unknown",
    "stuck",
    "differ",
    "no consumer",
  ]),
};

/** @param {string} colour @param {string[]} statuses */
function assignColour(colour, statuses) {
  return Object.fromEntries(statuses.map((status) => [status, colour]));
}

/** @param {string} status */
export const badge = (status) =>
  html`<span class="badge ${STATUS_COLOURS[status] ?? ""}">${status}</span>`;

/**
 * @template T
 * @param {T[]} rows
 * @param {[title: string, cell: (row: T) => Content, className?: string][]} columns
 * @param {string} [emptyText]
 */
export function table(rows, columns, emptyText = "Nothing.") {
  if (rows.length === 0) return html`<p class="empty">${emptyText}</p>`;
  return html`<table>
    <thead>
      <tr>
        ${columns.map(([title, , name]) => html`<th scope="col" class=${name ?? ""}>${title}</th>`)}
      </tr>
    </thead>
    <tbody>
      ${rows.map((row) => html`<tr>${columns.map(([title, cell, name]) => html`<td class=${name ?? ""} data-title=${title}><div>${cell(row)}</div></td>`)}</tr>`)}
    </tbody>
  </table>`;
}

/** @param {[string, Content][]} fields */
export const drawFields = (fields) =>
  html`<dl class=${fields.length > 8 ? "long" : ""}>${fields.map(([name, value]) => html`<div><dt>${name}</dt><dd>${value ?? "–"}</dd></div>`)}</dl>`;

/**
 * Converts a name such as `oldestWaitingAt` to `oldest waiting at`.
 * @param {string} name
 */
const splitCamelCase = (name) =>
  name.replace(/([a-z0-9])([A-Z])/g, "$1 $2").toLowerCase();
/**
 * Converts a name such as `oldestWaitingAt` to the label `Oldest waiting at`.
 * @param {string} name
 */
const toLabel = (name) =>
  splitCamelCase(name).replace(/^./, (first) => first.toUpperCase());

const ISO_TIME = /^\d{4}-\d{2}-\d{2}T[\d:.]+Z$/;

/**
 * Formats a value of any type for display.
 * @param {unknown} value
 * @returns {Content}
 */
function formatValue(value) {
  if (value === null || value === undefined || value === "") return "–";
  if (typeof value === "boolean") return value ? "yes" : "no";
  if (typeof value === "string" && ISO_TIME.test(value))
    return html`${drawTime(value)} (${formatAgo(value)})`;
  if (typeof value === "string" && isId(value)) return drawId(value);
  return typeof value === "object"
    ? html`<code>${JSON.stringify(value)}</code>`
    : String(value);
}

/**
 * Returns a label and a formatted value for each field of an object, including the fields of nested objects. A page can
 * so show fields that it doesn't know by name.
 * @param {object} object
 * @param {string[]} [excludedFields] the fields that the page shows elsewhere
 * @returns {[string, Content][]}
 */
export const listFields = (object, excludedFields = []) =>
  Object.entries(object)
    .filter(([name]) => !excludedFields.includes(name))
    .flatMap(([name, value]) =>
      typeof value === "object" && value !== null && !Array.isArray(value)
        ? listFields(value)
        : [/** @type {[string, Content]} */ ([toLabel(name), formatValue(value)])],
    );

/**
 * Renders the details of an audit entry, such as `episode 1  attempts 3`.
 * @param {Record<string, unknown>} detail
 */
export const drawAuditDetail = (detail) =>
  html`${Object.entries(detail).map(([name, value]) => html`<span class="service"><small>${splitCamelCase(name)}</small> ${formatValue(value)}</span>`)}`;

/**
 * Returns a table column for each field of the first row, except for the fields that already have a column.
 * @param {any[]} rows
 * @param {string[]} excludedFields
 * @returns {[string, (row: any) => Content, string?][]}
 */
export const otherColumns = ([row = {}], excludedFields) =>
  Object.keys(row)
    .filter((name) => !excludedFields.includes(name))
    .map((name) => [toLabel(name), (/** @type {any} */ item) => formatValue(item[name])]);

/** @param {unknown} value */
export const drawJson = (value) => html`<pre>${JSON.stringify(value, null, 2)}</pre>`;

/**
 * Hides most of an e-mail address or phone number, so that lists don't reveal it. For example, `olga@example.com`
 * becomes `o•••@example.com`.
 * @param {string} address
 */
export const maskAddress = (address) =>
  address.replace(/^(.)[^@]*@/, "$1•••@").replace(/^(\+\d{2})\d+(\d{2})$/, "$1•••$2");

/**
 * Renders a notice that these services did not respond, or nothing if the list is empty.
 * @param {string[]} services
 */
export const drawUnavailable = (services) =>
  services.length > 0
    ? html`<p class="notice">No response from ${services.join(", ")}; their data are missing.</p>`
    : nothing;

/**
 * Renders a form that filters a list. Submitting it puts the filters into the URL.
 * @param {string} route
 * @param {Record<string, string>} query
 * @param {[name: string, label: string, choices?: string[] | "day"][]} fields a field with "day" is a date input, whose
 * value is sent as midnight UTC
 */
export function drawFilterForm(route, query, fields) {
  const isDay = (/** @type {string} */ name) =>
    fields.some((field) => field[0] === name && field[2] === "day");
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const data = new FormData(/** @type {HTMLFormElement} */ (event.target));
    const filledFields = [...data].flatMap(([name, value]) =>
      value === "" ? [] : [[name, isDay(name) ? `${value}T00:00:00Z` : String(value)]],
    );
    location.hash = `${route}?${new URLSearchParams(filledFields)}`;
  };
  return html`<form class="filter" @submit=${submit}>
    ${fields.map(
      ([name, label, choices]) => html`<label>${label}
        ${
          Array.isArray(choices)
            ? html`<select name=${name}>
                <option value="">any</option>
                ${choices.map((choice) => html`<option value=${choice} ?selected=${query[name] === choice}>${choice}</option>`)}
              </select>`
            : html`<input name=${name} type=${choices ? "date" : "text"} .value=${query[name]?.slice(0, choices && 10) ?? ""} autocomplete="off">`
        }</label>`,
    )}
    <button>Show</button>
  </form>`;
}

/**
 * Renders the link to the next page of a list, or nothing if there is no cursor.
 * @param {string} route
 * @param {Record<string, string>} query
 * @param {string | null} cursor
 * @param {string} [text]
 */
export const drawNextPageLink = (route, query, cursor, text = "Older ones") =>
  cursor
    ? html`<p><a href="#${route}?${new URLSearchParams({ ...query, cursor })}">${text}</a></p>`
    : nothing;

/**
 * Formats a number with its noun, such as `1 binding` or `3 bindings`.
 * @param {number} number
 * @param {string} word the noun in the singular
 */
export const pluralize = (number, word) => `${number} ${word}${number === 1 ? "" : "s"}`;
