/** The state of the cluster. The gateway pushes each part separately, so a hanging one does not hide the others. */
import { ApiError } from "../api.js";
import { connection } from "../connection.js";
import { html } from "../lit-html.js";
import { followStream } from "../live.js";
import { renderCharts } from "../minutes.js";
import { section } from "../parts.js";
import { drawFlow } from "../picture.js";
import { drawGroups, drawHealth, drawOutbox, tile } from "../sections.js";
import { hasBilling } from "../services.js";
import { badge } from "../ui.js";

/** Also returns the response during an outage (503). @returns {Promise<any>} */
const health = () =>
  connection.fetch("/health/ready").then((response) => response.json());

/** @param {{ items: { count: number }[] }} groups */
const lettersIn = ({ items }) => items.reduce((sum, group) => sum + group.count, 0);

/** Everything that needs a person's action. @param {any} groups @param {any} sagas @param {any} billing */
const drawWaiting = (groups, sagas, billing) => html`<div class="tiles">
    ${tile("Dead letters", troubles(lettersIn(groups), "#/dead-letters?status=open"))}
    ${tile("Stuck processes", troubles(sagas.items.length, "#/sagas"))}
    ${billing && drawMoney(billing)}
  </div>`;

/** @param {any} billing */
const drawMoney = ({ stuck, failedRefunds, imbalance }) => html`
    ${tile("Stuck payments", troubles(stuck, "#/billing"))}
    ${tile("Failed refunds", troubles(failedRefunds, "#/billing"))}
    ${tile("Books", imbalance.length === 0 ? badge("balance") : html`<a href="#/billing">${badge("differ")}</a>`)}`;

/** @param {number} number @param {string} href page with the details */
const troubles = (number, href) =>
  number === 0 ? "none" : html`<a class="bad" href=${href}>${number}</a>`;

/** @typedef {{ title: string, parts: string[], draw: (...values: any[]) => import("../ui.js").Content }} Section */
/** @type {Section[]} */
const SECTIONS = [
  { title: "State", parts: ["health"], draw: drawHealth },
  { title: "Flow", parts: ["flow"], draw: drawFlow },
  {
    title: "Needs action",
    parts: ["deadLetters", "sagas", ...(hasBilling ? ["billing"] : [])],
    draw: drawWaiting,
  },
  { title: "Dead letters by cause", parts: ["deadLetters"], draw: drawGroups },
  { title: "The last hour", parts: ["metrics"], draw: renderCharts },
  { title: "Outboxes", parts: ["relays"], draw: drawOutbox },
];

/** The stream always has `health`. */
const ASKED = [...new Set(SECTIONS.slice(1).flatMap(({ parts }) => parts))];

/** The last good value of each part in this tab. @type {Map<string, { value: unknown, at: number }>} */
const latest = new Map();

/** Puts "Needs action" before the diagram while it has entries. */
function orderSections() {
  /** @param {string} part @returns {any} */
  const read = (part) => latest.get(part)?.value;
  const { stuck, failedRefunds, imbalance } = read("billing") ?? {};
  const counts = [
    read("deadLetters")?.items.length,
    read("sagas")?.items.length,
    stuck,
    failedRefunds,
    imbalance?.length,
  ];
  return counts.some(Boolean)
    ? SECTIONS.toSpliced(1, 2, ...SECTIONS.slice(1, 3).reverse())
    : SECTIONS;
}

/** @param {Section} shown @param {Map<string, unknown>} heard each part that has arrived, with its error if any */
function drawSection({ title, parts, draw }, heard) {
  const known = parts.flatMap((part) => latest.get(part) ?? []);
  return section(
    { title, draw: (values) => draw(...values) },
    {
      ...(known.length === parts.length && {
        data: known.map(({ value }) => value),
        loadedAt: Math.min(...known.map(({ at }) => at)),
      }),
      error: parts.map((part) => heard.get(part)).find(Boolean),
      isLoading: !parts.every((part) => heard.has(part)),
    },
  );
}

/** @param {import("../shell.js").Visit} visit */
export async function overview(visit) {
  const heard = new Map();
  const page = () =>
    html`<h1>Overview</h1> ${orderSections().map((one) => drawSection(one, heard))}`;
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
  void followStream(visit, `/ops/overview?parts=${ASKED.join(",")}`, { hear, refused });
  return page();
}
