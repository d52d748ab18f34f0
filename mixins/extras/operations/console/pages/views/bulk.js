/**
 * The page of one bulk operation. It shows the progress, the reasons why dead letters were refused, and the outcome for
 * each dead letter.
 */

import { api, command, mayChange, toQueryString } from "../client.js";
import { drawId, drawName } from "../id.js";
import { html, nothing } from "../lit-html.js";
import { drawInParts } from "../parts.js";
import { VERBS } from "../start-bulk.js";
import {
  badge,
  drawFields,
  drawFilterForm,
  drawNextPageLink,
  drawTime,
  drawUnavailable,
  formatAgo,
  table,
} from "../ui.js";
import { describeSelection, formatTitle } from "./bulks.js";

/**
 * The refresh intervals: `running` while the operation runs, and `sent` after its end, while replayed events still have
 * no result.
 */
const REFRESH_MS = { running: 500, sent: 2_000 };

/**
 * Returns the milliseconds until the next refresh, or undefined if the operation is paused or nothing more will change.
 * @param {any} operation
 */
function computeRefreshDelay(operation) {
  if (operation?.status === "paused") return undefined;
  if (!operation || operation.endedAt === null)
    return operation ? REFRESH_MS.running : REFRESH_MS.sent;
  return (operation.became?.replaying ?? 0) > 0 ? REFRESH_MS.sent : undefined;
}

/** @param {any} operation @returns {[string, import("../ui.js").Content][]} */
function listProgressFields({
  verb,
  dryRun,
  done,
  refused,
  left: remainingCount,
  selected,
  became: statusCounts,
}) {
  const doneLabel = VERBS[/** @type {import("../start-bulk.js").Verb} */ (verb)].done;
  const summary = `${done} ${dryRun ? "would be " : ""}${doneLabel}, ${refused} refused, ${remainingCount} left, of ${selected}`;
  const bar = html`<progress max=${selected || 1} .value=${done + refused}></progress> ${summary}`;
  if (!statusCounts || verb !== "replay") return [["So far", bar]];
  return [
    ["So far", bar],
    [
      "Of these",
      `${statusCounts.resolved} handled, ${statusCounts.replaying} in progress, ${statusCounts.open} failed again`,
    ],
  ];
}

/** @param {any} operation */
function drawOperation(operation) {
  const { reason, createdAt, startedBy, endedAt, stoppedBy, note, refusals } = operation;
  const unavailableServices = operation.services.filter(
    (/** @type {any} */ serviceProgress) => serviceProgress.away,
  );
  return html`${drawFields([
    ["Of", describeSelection(operation)],
    ...(reason ? [/** @type {[string, string]} */ (["Because", reason])] : []),
    ...listProgressFields(operation),
    ["Begun", html`${drawTime(createdAt)} by ${drawName(startedBy)}`],
    ...(endedAt
      ? [
          /** @type {[string, any]} */ ([
            "Ended",
            html`${drawTime(endedAt)}${stoppedBy ? html` by ${drawName(stoppedBy)}` : ""}`,
          ]),
        ]
      : []),
  ])}
  ${note ? html`<p class="trouble" role="alert">${note}</p>` : nothing}
  ${unavailableServices.map((/** @type {any} */ serviceProgress) => html`<p class="notice">${serviceProgress.service} has not responded since ${formatAgo(serviceProgress.away.since)}; it will be asked again.</p>`)}
  ${drawUnavailable(operation.unavailable)}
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
                  (/** @type {any} */ example) =>
                    html`<div><a href="#/dead-letters/${encodeURIComponent(example.id)}">${example.message}</a></div>`,
                )}`,
            ],
          ])}`
  }`;
}

/** @param {string} route @param {Record<string, string>} query */
const drawDeadLetters =
  (route, query) =>
  /** @param {any} page */
  ({ items, nextCursor }) =>
    html`${drawFilterForm(route, query, [["outcome", "Outcome", ["waiting", "done", "refused"]]])}
    ${table(
      items,
      [
        [
          "Letter",
          (/** @type {any} */ deadLetter) =>
            drawId(deadLetter.id, `#/dead-letters/${encodeURIComponent(deadLetter.id)}`),
        ],
        ["This operation", (deadLetter) => badge(deadLetter.outcome)],
        [
          "Current status",
          (deadLetter) => (deadLetter.status ? badge(deadLetter.status) : "–"),
        ],
        ["Why", (deadLetter) => deadLetter.message],
      ],
      "None matches.",
    )}
    ${drawNextPageLink(route, query, nextCursor, "Further ones")}`;

/** @param {import("../shell.js").Visit} visit */
export async function bulkPage(visit) {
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
      load: () => api("GET", `${path}/letters${toQueryString(query)}`),
      draw: drawDeadLetters(route, query),
    },
  ];
  /** @type {any} */
  let latestOperation;
  const page = await drawInParts(
    visit,
    `${route}${toQueryString(query)}`,
    parts,
    (sections, [operation]) => {
      latestOperation = operation;
      const isActive = ["selecting", "running"].includes(operation?.status);
      const isPaused = operation?.status === "paused";
      return html`<h1>
        ${operation ? html`${formatTitle(operation)} ${badge(operation.status)}` : "Bulk operation"}
        ${isActive ? button("pause", "Pause") : nothing} ${isPaused ? button("resume", "Resume") : nothing}
        ${isActive || isPaused ? button("stop", "Stop") : nothing}
      </h1>
      ${sections}`;
    },
  );
  const delayMs = computeRefreshDelay(latestOperation);
  if (delayMs !== undefined)
    void pause(delayMs).then((isStillOpen) => (isStillOpen ? reload() : undefined));
  return page;
}
