/** A bulk operation: its progress, refusals with reasons, and the outcome of each letter. */

import { VERBS } from "../bulk-words.js";
import { api, command, mayChange, queryOf } from "../client.js";
import { idOf, named } from "../id.js";
import { html, nothing } from "../lit-html.js";
import { inParts } from "../parts.js";
import { ago, badge, facts, filter, gaps, older, table, when } from "../ui.js";
import { nameOf, selectionOf } from "./bulks.js";

/** Refresh intervals while it is running, and while its replays are in progress. Milliseconds. */
const LOOK_AGAIN_MS = { running: 500, sent: 2_000 };

/** Milliseconds until the next useful refresh, if any. @param {any} operation */
function lookAgainIn(operation) {
  if (operation?.status === "paused") return undefined;
  if (!operation || operation.endedAt === null)
    return operation ? LOOK_AGAIN_MS.running : LOOK_AGAIN_MS.sent;
  return (operation.became?.replaying ?? 0) > 0 ? LOOK_AGAIN_MS.sent : undefined;
}

/** @param {any} operation @returns {[string, import("../ui.js").Content][]} */
function progressOf({ verb, dryRun, done, refused, left, selected, became }) {
  const word = VERBS[/** @type {import("../bulk-words.js").Verb} */ (verb)].done;
  const so = `${done} ${dryRun ? "would be " : ""}${word}, ${refused} refused, ${left} left, of ${selected}`;
  const bar = html`<progress max=${selected || 1} .value=${done + refused}></progress> ${so}`;
  if (!became || verb !== "replay") return [["So far", bar]];
  return [
    ["So far", bar],
    [
      "Of these",
      `${became.resolved} handled, ${became.replaying} in progress, ${became.open} failed again`,
    ],
  ];
}

/** @param {any} operation */
function drawOperation(operation) {
  const { reason, createdAt, startedBy, endedAt, stoppedBy, note, refusals } = operation;
  const away = operation.services.filter((/** @type {any} */ one) => one.away);
  return html`${facts([
    ["Of", selectionOf(operation)],
    ...(reason ? [/** @type {[string, string]} */ (["Because", reason])] : []),
    ...progressOf(operation),
    ["Begun", html`${when(createdAt)} by ${named(startedBy)}`],
    ...(endedAt
      ? [
          /** @type {[string, any]} */ ([
            "Ended",
            html`${when(endedAt)}${stoppedBy ? html` by ${named(stoppedBy)}` : ""}`,
          ]),
        ]
      : []),
  ])}
  ${note ? html`<p class="trouble" role="alert">${note}</p>` : nothing}
  ${away.map((/** @type {any} */ one) => html`<p class="notice">${one.service} has not responded since ${ago(one.away.since)}; it will be asked again.</p>`)}
  ${gaps(operation.unavailable)}
  ${
    refusals.length === 0
      ? nothing
      : html`<h2>Refused, by reason</h2>
          ${table(refusals, [
            ["Count", (/** @type {any} */ refusal) => refusal.count, "number"],
            ["Reason", (refusal) => refusal.code],
            [
              "For example",
              (refusal) =>
                html`${refusal.examples.map(
                  (/** @type {any} */ one) =>
                    html`<div><a href="#/dead-letters/${encodeURIComponent(one.id)}">${one.message}</a></div>`,
                )}`,
            ],
          ])}`
  }`;
}

/** @param {string} route @param {Record<string, string>} query */
const drawLetters =
  (route, query) =>
  /** @param {any} page */
  ({ items, nextCursor }) =>
    html`${filter(route, query, [["outcome", "Outcome", ["waiting", "done", "refused"]]])}
    ${table(
      items,
      [
        [
          "Letter",
          (/** @type {any} */ letter) =>
            idOf(letter.id, `#/dead-letters/${encodeURIComponent(letter.id)}`),
        ],
        ["This operation", (letter) => badge(letter.outcome)],
        ["Current status", (letter) => (letter.status ? badge(letter.status) : "–")],
        ["Why", (letter) => letter.message],
      ],
      "None matches.",
    )}
    ${older(route, query, nextCursor, "Further ones")}`;

/** @param {import("../shell.js").Visit} visit */
export async function bulk(visit) {
  const { id, query, reload, fail, pause } = visit;
  const path = `/replays/${encodeURIComponent(id)}`;
  const route = `/bulk/${id}`;
  /** @param {"pause" | "resume" | "stop"} verb @param {string} title */
  const button = (verb, title) =>
    mayChange()
      ? html`<button @click=${() => command(`${path}/${verb}`, {}).then(reload, fail)}>${title}</button>`
      : nothing;
  const parts = [
    { title: "", load: () => api("GET", path), draw: drawOperation },
    {
      title: "Letters",
      load: () => api("GET", `${path}/letters${queryOf(query)}`),
      draw: drawLetters(route, query),
    },
  ];
  /** @type {any} */
  let latest;
  const page = await inParts(
    visit,
    `${route}${queryOf(query)}`,
    parts,
    (sections, [operation]) => {
      latest = operation;
      const isGoing = ["selecting", "running"].includes(operation?.status);
      const isPaused = operation?.status === "paused";
      return html`<h1>
        ${operation ? html`${nameOf(operation)} ${badge(operation.status)}` : "Bulk operation"}
        ${isGoing ? button("pause", "Pause") : nothing} ${isPaused ? button("resume", "Resume") : nothing}
        ${isGoing || isPaused ? button("stop", "Stop") : nothing}
      </h1>
      ${sections}`;
    },
  );
  const inMs = lookAgainIn(latest);
  if (inMs !== undefined)
    void pause(inMs).then((isHere) => (isHere ? reload() : undefined));
  return page;
}
