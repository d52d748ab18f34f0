/**
 * Draws the sections of the console that show the health check, the groups of dead letters, the outboxes and the relay.
 */
import { command, mayChange, toQueryString } from "./client.js";
import { drawWithNames } from "./id.js";
import { html, nothing } from "./lit-html.js";
import {
  badge,
  drawAgo,
  drawFields,
  drawTime,
  drawUnavailable,
  listFields,
  otherColumns,
  pluralize,
  table,
} from "./ui.js";

/** @param {any} state */
export function drawHealth({
  status,
  problems = [],
  dependencies: { mongodb, rabbitmq, relay, services, ...otherDependencies },
}) {
  const downServices = Object.entries(services).filter(([, { state }]) => state !== "up");
  const serviceCount = Object.keys(services).length;
  return html`<div class="tiles">
    ${tile("Cluster", badge(status))} ${tile("MongoDB", badge(mongodb.state))}
    ${tile("RabbitMQ", badge(rabbitmq.state))} ${tile("Relay", badge(relay.state))}
    ${tile(
      "Services",
      downServices.length === 0
        ? html`${badge("up")} <small>all ${serviceCount}</small>`
        : downServices.map(
            ([name, { state }]) =>
              html`<span class="service">${name} ${badge(state)}</span>`,
          ),
    )}
    ${listFields(otherDependencies).map(([name, value]) => tile(name, value))}
  </div>
  ${problems.map(drawProblem)}`;
}

/** @param {{ code: string, message: string, remedy: string }} problem */
const drawProblem = ({ code, message, remedy }) =>
  html`<p class="trouble ${code}" role="alert"><strong>${drawWithNames(message.replace(/\.?$/, "."))}</strong> Remedy: ${remedy}.</p>`;

/** @param {string} name @param {import("./ui.js").Content | import("./ui.js").Content[]} value */
export const tile = (name, value) =>
  html`<div class="tile"><span>${name}</span><div>${value}</div></div>`;

/** @param {any} groups */
export const drawGroups = ({ items, unavailable }) => html`${table(
  items,
  [
    ["Consumer", (/** @type {any} */ group) => group.consumer],
    ["Event", (group) => group.eventType],
    [
      "Cause",
      (group) =>
        html`<a href="#/dead-letters${toQueryString({ fingerprint: group.fingerprint, status: "open" })}">${group.code}</a>`,
    ],
    ["Message", (group) => group.sample.message],
    ["Count", (group) => group.count, "number"],
    ["Last", (group) => drawAgo(group.lastSeen), "name"],
  ],
  "There are no open dead letters.",
)}
${drawUnavailable(unavailable)}`;

const OUTBOX_FIELDS = [
  "service",
  "pending",
  "oldestPendingAt",
  "unroutable",
  "failed",
  "lastPublishedAt",
];

/** @param {{ pending: number, unroutable: number, failed: number }} outbox */
const isWaiting = ({ pending, unroutable, failed }) => pending + unroutable + failed > 0;

/** @param {any} relays */
export const drawOutbox = ({ items, unavailable }, showsAll = false) => html`${table(
  showsAll ? items : items.filter(isWaiting),
  [
    ["Service", (/** @type {any} */ outbox) => outbox.service],
    ["Pending", (outbox) => outbox.pending, "number"],
    ["Oldest", (outbox) => drawTime(outbox.oldestPendingAt)],
    ["Unroutable", (outbox) => outbox.unroutable, "number"],
    ["Failed", (outbox) => outbox.failed, "number"],
    ["Last published", (outbox) => drawTime(outbox.lastPublishedAt)],
    ...otherColumns(items, OUTBOX_FIELDS),
  ],
  `All events of ${pluralize(items.flatMap((/** @type {{ service: string }} */ { service }) => service.split(", ")).length, "service")} are published.`,
)}
${drawUnavailable(unavailable)}`;

/** @param {any} relays */
export function drawRelay({ relay }) {
  if (!relay) return html`<p class="notice">No relay responds.</p>`;
  const { state, ...fields } = relay;
  return drawFields([["State", badge(state)], ...listFields(fields)]);
}

/**
 * Draws the buttons that retry or discard a failed outbox row or a failed job.
 * @param {string} listPath `/outbox` or `/jobs`
 * @param {{ service: string, id: string, isErased?: boolean }} failed
 * @param {Pick<import("./shell.js").Visit, "reload" | "fail">} visit
 */
export function drawRetryAndDiscard(
  listPath,
  { service, id, isErased },
  { reload, fail },
) {
  if (!mayChange()) return nothing;
  /** @param {string} verb */
  const act = (verb, body = {}) =>
    command(`${listPath}/${service}/${id}/${verb}`, body).then(reload, fail);
  const discard = () => {
    const reason = prompt("Reason for discarding it:");
    if (reason) void act("discard", { reason });
  };
  return html`${isErased ? nothing : html`<button @click=${() => act("retry")}>Try again</button>`}
    <button @click=${discard}>Discard</button>`;
}
