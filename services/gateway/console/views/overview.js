/** The state of the cluster. The gateway pushes each part separately, so a hanging one does not hide the others. */
import { ApiError, queryOf } from "../api.js";
import { connection } from "../connection.js";
import { html } from "../lit-html.js";
import { follow } from "../live.js";
import { drawMinutes } from "../minutes.js";
import { section } from "../parts.js";
import {
  agoOf,
  badge,
  count,
  facts,
  factsOf,
  gaps,
  otherColumns,
  table,
  when,
} from "../ui.js";

/**
 * Retry queues normally contain messages, so they do not indicate a problem. @param {{ name: string, messages: number |
 * null, consumers: number | null }} queue
 */
const isNoteworthy = ({ name, messages, consumers }) =>
  messages === null || messages > 0 || (consumers === 0 && !isKept(name));

/** Messages wait in this queue for a delay or a person. @param {string} name */
const isKept = (name) => name.includes(".retry.") || name === "parked.dlq";

/** Also returns the response during an outage (503). @returns {Promise<any>} */
const health = () =>
  connection.fetch("/health/ready").then((response) => response.json());

/** @param {any} state */
function drawHealth({
  status,
  dependencies: { mongodb, rabbitmq, relay, services, ...others },
}) {
  const away = Object.entries(services).filter(([, { state }]) => state !== "up");
  const all = Object.keys(services).length;
  return html`<div class="tiles">
    ${tile("Cluster", badge(status))} ${tile("MongoDB", badge(mongodb.state))}
    ${tile("RabbitMQ", badge(rabbitmq.state))} ${tile("Relay", badge(relay.state))}
    ${tile(
      "Services",
      away.length === 0
        ? html`${badge("up")} <small>all ${all}</small>`
        : away.map(
            ([name, { state }]) =>
              html`<span class="service">${name} ${badge(state)}</span>`,
          ),
    )}
    ${factsOf(others).map(([name, value]) => tile(name, value))}
  </div>`;
}

/** @param {{ items: { count: number }[] }} groups */
const lettersIn = ({ items }) => items.reduce((sum, group) => sum + group.count, 0);

/** Everything that needs a person's action. @param {any} groups @param {any} sagas @param {any} billing */
const drawWaiting = (
  groups,
  sagas,
  { stuck, failedRefunds, imbalance },
) => html`<div class="tiles">
    ${tile("Dead letters", troubles(lettersIn(groups), "#/dead-letters?status=open"))}
    ${tile("Stuck processes", troubles(sagas.items.length, "#/sagas"))}
    ${tile("Stuck payments", troubles(stuck, "#/billing"))}
    ${tile("Failed refunds", troubles(failedRefunds, "#/billing"))}
    ${tile("Books", imbalance.length === 0 ? badge("balance") : html`<a href="#/billing">${badge("differ")}</a>`)}
  </div>`;

/** @param {number} number @param {string} href page with the details */
const troubles = (number, href) =>
  number === 0 ? "none" : html`<a class="bad" href=${href}>${number}</a>`;

/** @param {string} name @param {import("../ui.js").Content | import("../ui.js").Content[]} value */
const tile = (name, value) =>
  html`<div class="tile"><span>${name}</span><div>${value}</div></div>`;

/** @param {any} groups */
const drawGroups = ({ items, unavailable }) => html`${table(
  items,
  [
    ["Consumer", (/** @type {any} */ group) => group.consumer],
    ["Event", (group) => group.eventType],
    [
      "Cause",
      (group) =>
        html`<a href="#/dead-letters${queryOf({ fingerprint: group.fingerprint, status: "open" })}">${group.code}</a>`,
    ],
    ["Message", (group) => group.sample.message],
    ["Count", (group) => group.count, "number"],
    ["Last", (group) => agoOf(group.lastSeen), "name"],
  ],
  "There are no open dead letters.",
)}
${gaps(unavailable)}`;

const OUTBOX = [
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
const drawOutbox = ({ items, unavailable }) => html`${table(
  items.filter(isWaiting),
  [
    ["Service", (/** @type {any} */ outbox) => outbox.service],
    ["Pending", (outbox) => outbox.pending, "number"],
    ["Oldest", (outbox) => when(outbox.oldestPendingAt)],
    ["Unroutable", (outbox) => outbox.unroutable, "number"],
    ["Failed", (outbox) => outbox.failed, "number"],
    ["Last published", (outbox) => when(outbox.lastPublishedAt)],
    ...otherColumns(items, OUTBOX),
  ],
  `All events of ${count(items.length, "service")} are published.`,
)}
${gaps(unavailable)}`;

/** @param {any} relays */
function drawRelay({ relay }) {
  if (!relay) return html`<p class="notice">No relay responds.</p>`;
  const { state, ...fields } = relay;
  return facts([["State", badge(state)], ...factsOf(fields)]);
}

/** @param {{ items: any[] }} queues */
const drawQueues = ({ items }) =>
  table(
    items.filter(isNoteworthy),
    [
      ["Queue", (queue) => queue.name],
      ["Messages", (queue) => queue.messages ?? "missing", "number"],
      ["Consumers", (queue) => queue.consumers, "number"],
    ],
    `All ${items.length} queues are empty and have consumers.`,
  );

/** @typedef {{ title: string, parts: string[], draw: (...values: any[]) => import("../ui.js").Content }} Section */
/** @type {Section[]} */
const SECTIONS = [
  { title: "State", parts: ["health"], draw: drawHealth },
  {
    title: "Needs action",
    parts: ["deadLetters", "sagas", "billing"],
    draw: drawWaiting,
  },
  { title: "Dead letters by cause", parts: ["deadLetters"], draw: drawGroups },
  { title: "The last hour", parts: ["metrics"], draw: drawMinutes },
  { title: "Queues", parts: ["queues"], draw: drawQueues },
  { title: "Outbox", parts: ["relays"], draw: drawOutbox },
  { title: "Relay", parts: ["relays"], draw: drawRelay },
];

/** The last good value of each part in this tab. @type {Map<string, { value: unknown, at: number }>} */
const latest = new Map();

/** @param {Section} shown @param {Map<string, unknown>} heard each part that has arrived, with its error if any */
function drawSection({ title, parts, draw }, heard) {
  const known = parts.flatMap((part) => latest.get(part) ?? []);
  return section(
    { title, draw: (values) => draw(...values) },
    {
      ...(known.length === parts.length && {
        data: known.map(({ value }) => value),
        at: Math.min(...known.map(({ at }) => at)),
      }),
      trouble: parts.map((part) => heard.get(part)).find(Boolean),
      isLoading: !parts.every((part) => heard.has(part)),
    },
  );
}

/** @param {import("../app.js").Visit} visit */
export async function overview(visit) {
  const heard = new Map();
  const page = () =>
    html`<h1>Overview</h1> ${SECTIONS.map((one) => drawSection(one, heard))}`;
  /** @param {string} part @param {{ value?: unknown, problem?: any }} sample */
  const hear = (part, { value, problem }) => {
    if (value) latest.set(part, { value, at: Date.now() });
    heard.set(part, problem && new ApiError(problem.status, problem));
    visit.show(page());
  };
  /** Without MongoDB or iam no token can be checked. The state needs none, and shows why. @param {ApiError} error */
  const refused = async (error) => {
    const value = await health().catch(() => undefined);
    for (const part of SECTIONS.flatMap(({ parts }) => parts)) heard.set(part, error);
    if (value?.dependencies) hear("health", { value });
    else visit.show(page());
  };
  void follow(visit, "/ops/overview", { hear, refused });
  return page();
}
