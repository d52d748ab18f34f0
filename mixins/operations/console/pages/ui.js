/** Components shared by the views. */
import { idOf, isId } from "./id.js";
import { html, nothing } from "./lit-html.js";

/** @typedef {import("lit-html").TemplateResult | typeof nothing | string | number | null | undefined} Content */

/** @param {string | null | undefined} time ISO 8601 */
export const when = (time) =>
  time
    ? html`<time datetime=${time} title=${time}>${time.replace("T", " ").slice(0, 19)}</time>`
    : "–";

/** `12:03:04 UTC`; the console shows all times in UTC. @param {number} ms */
export const clock = (ms) => `${new Date(ms).toISOString().slice(11, 19)} UTC`;

/** Time since then in words. @param {string | number} time ISO 8601, or milliseconds */
export function ago(time) {
  const seconds = Math.max(0, Math.round((Date.now() - new Date(time).getTime()) / 1000));
  if (seconds < 60) return `${seconds} s ago`;
  if (seconds < 3600) return `${Math.floor(seconds / 60)} min ago`;
  return seconds < 48 * 3600
    ? `${Math.floor(seconds / 3600)} h ago`
    : `${Math.floor(seconds / 86_400)} days ago`;
}

/** `3 h ago`, with the exact time as a tooltip. @param {string} time ISO 8601 */
export const agoOf = (time) => html`<span title=${time}>${ago(time)}</span>`;

/** `3 h`, with the exact time as a tooltip. @param {string | null | undefined} time ISO 8601 */
export const sinceWhen = (time) =>
  time ? html`<span title=${time}>${ago(time).replace(" ago", "")}</span>` : "–";

/** Colour of a status by its word. @type {Record<string, string>} */
const TONES = {
  ...tone("good", [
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
  ...tone("wait", [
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
  ...tone("bad", [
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

/** @param {string} name @param {string[]} words */
function tone(name, words) {
  return Object.fromEntries(words.map((word) => [word, name]));
}

/** @param {string} word */
export const badge = (word) =>
  html`<span class="badge ${TONES[word] ?? ""}">${word}</span>`;

/**
 * @template T
 * @param {T[]} rows
 * @param {[title: string, cell: (row: T) => Content, className?: string][]} columns
 * @param {string} [empty]
 */
export function table(rows, columns, empty = "Nothing.") {
  if (rows.length === 0) return html`<p class="empty">${empty}</p>`;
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

/** @param {[string, Content][]} facts */
export const facts = (facts) =>
  html`<dl class=${facts.length > 8 ? "long" : ""}>${facts.map(([name, value]) => html`<div><dt>${name}</dt><dd>${value ?? "–"}</dd></div>`)}</dl>`;

/** `oldestWaitingAt` -> `oldest waiting at`. @param {string} name */
const apart = (name) => name.replace(/([a-z0-9])([A-Z])/g, "$1 $2").toLowerCase();
/** `oldestWaitingAt` -> `Oldest waiting at`. @param {string} name */
const words = (name) => apart(name).replace(/^./, (first) => first.toUpperCase());

const MOMENT = /^\d{4}-\d{2}-\d{2}T[\d:.]+Z$/;

/** Formats any value. @param {unknown} value @returns {Content} */
function plain(value) {
  if (value === null || value === undefined || value === "") return "–";
  if (typeof value === "boolean") return value ? "yes" : "no";
  if (typeof value === "string" && MOMENT.test(value))
    return html`${when(value)} (${ago(value)})`;
  if (typeof value === "string" && isId(value)) return idOf(value);
  return typeof value === "object"
    ? html`<code>${JSON.stringify(value)}</code>`
    : String(value);
}

/**
 * All fields of an object, including those unknown to this page. @param {object} thing @param {string[]} [known] shown
 * elsewhere @returns {[string, Content][]}
 */
export const factsOf = (thing, known = []) =>
  Object.entries(thing)
    .filter(([name]) => !known.includes(name))
    .flatMap(([name, value]) =>
      typeof value === "object" && value !== null && !Array.isArray(value)
        ? factsOf(value)
        : [/** @type {[string, Content]} */ ([words(name), plain(value)])],
    );

/** Formats the details of an audit entry: `episode 1  attempts 3`. @param {Record<string, unknown>} detail */
export const detailOf = (detail) =>
  html`${Object.entries(detail).map(([name, value]) => html`<span class="service"><small>${apart(name)}</small> ${plain(value)}</span>`)}`;

/**
 * Columns for the fields that have none yet. @param {any[]} rows @param {string[]} known @returns {[string, (row: any)
 * => Content, string?][]}
 */
export const otherColumns = ([row = {}], known) =>
  Object.keys(row)
    .filter((name) => !known.includes(name))
    .map((name) => [words(name), (/** @type {any} */ one) => plain(one[name])]);

/** @param {unknown} value */
export const json = (value) => html`<pre>${JSON.stringify(value, null, 2)}</pre>`;

/** `olga@example.com` -> `o•••@example.com`. Lists do not show complete addresses. @param {string} address */
export const masked = (address) =>
  address.replace(/^(.)[^@]*@/, "$1•••@").replace(/^(\+\d{2})\d+(\d{2})$/, "$1•••$2");

/** @param {string[]} services */
export const gaps = (services) =>
  services.length > 0
    ? html`<p class="notice">No response from ${services.join(", ")}; their data are missing.</p>`
    : nothing;

/**
 * A form with filters for the list below it. The filters become part of the URL.
 * @param {string} route
 * @param {Record<string, string>} query
 * @param {[name: string, label: string, choices?: string[] | "day"][]} fields a day is sent as its first moment in UTC
 */
export function filter(route, query, fields) {
  const isDay = (/** @type {string} */ name) =>
    fields.some((field) => field[0] === name && field[2] === "day");
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const data = new FormData(/** @type {HTMLFormElement} */ (event.target));
    const given = [...data].flatMap(([name, value]) =>
      value === "" ? [] : [[name, isDay(name) ? `${value}T00:00:00Z` : String(value)]],
    );
    location.hash = `${route}?${new URLSearchParams(given)}`;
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

/** @param {string} route @param {Record<string, string>} query @param {string | null} cursor @param {string} [text] */
export const older = (route, query, cursor, text = "Older ones") =>
  cursor
    ? html`<p><a href="#${route}?${new URLSearchParams({ ...query, cursor })}">${text}</a></p>`
    : nothing;

/** @param {number} number @param {string} word in the singular */
export const count = (number, word) => `${number} ${word}${number === 1 ? "" : "s"}`;
