/**
 * The console's overview of the cluster. The gateway streams each part of the data separately, so one slow part does
 * not delay the others.
 */
import { ApiError } from "../api.js";
import { connection } from "../connection.js";
import { renderCharts } from "../hourly-charts.js";
import { html } from "../lit-html.js";
import { followStream } from "../live.js";
import { section } from "../parts.js";
import { drawFlow } from "../picture.js";
import { drawGroups, drawHealth, drawOutbox, tile } from "../sections.js";
import { hasBilling } from "../services.js";
import { badge } from "../ui.js";

/**
 * Returns the health report. The status is not checked, because a 503 response during an outage contains the report
 * too.
 * @returns {Promise<any>}
 */
const fetchHealth = () =>
  connection.fetch("/health/ready").then((response) => response.json());

/** @param {{ items: { count: number }[] }} groups */
const countDeadLetters = ({ items }) =>
  items.reduce((sum, group) => sum + group.count, 0);

/**
 * Shows how many dead letters, stuck sagas and billing problems wait for an operator.
 * @param {any} groups the dead letters, grouped by cause
 * @param {any} sagas
 * @param {any} billing
 */
const drawActionTiles = (groups, sagas, billing) => html`<div class="tiles">
    ${tile("Dead letters", drawProblemCount(countDeadLetters(groups), "#/dead-letters?status=open"))}
    ${tile("Stuck processes", drawProblemCount(sagas.items.length, "#/sagas"))}
    ${billing && drawBillingTiles(billing)}
  </div>`;

/** @param {any} billing */
const drawBillingTiles = ({ stuck, failedRefunds, imbalance }) => html`
    ${tile("Stuck payments", drawProblemCount(stuck, "#/billing"))}
    ${tile("Failed refunds", drawProblemCount(failedRefunds, "#/billing"))}
    ${tile("Books", imbalance.length === 0 ? badge("balance") : html`<a href="#/billing">${badge("differ")}</a>`)}`;

/** @param {number} count @param {string} href the page with the details */
const drawProblemCount = (count, href) =>
  count === 0 ? "none" : html`<a class="bad" href=${href}>${count}</a>`;

/** @typedef {{ title: string, parts: string[], draw: (...values: any[]) => import("../ui.js").Content }} Section */
/** @type {Section[]} */
const SECTIONS = [
  { title: "State", parts: ["health"], draw: drawHealth },
  { title: "Flow", parts: ["flow"], draw: drawFlow },
  {
    title: "Needs action",
    parts: ["deadLetters", "sagas", ...(hasBilling ? ["billing"] : [])],
    draw: drawActionTiles,
  },
  { title: "Dead letters by cause", parts: ["deadLetters"], draw: drawGroups },
  { title: "The last hour", parts: ["metrics"], draw: renderCharts },
  { title: "Outboxes", parts: ["relays"], draw: drawOutbox },
];

/**
 * The parts of the data that the page requests from the stream. The first section's `health` is left out, because the
 * stream always includes it.
 */
const REQUESTED_PARTS = [...new Set(SECTIONS.slice(1).flatMap(({ parts }) => parts))];

/**
 * The last value that this browser tab has received for each part of the data. It stays visible if a later update
 * fails.
 * @type {Map<string, { value: unknown, at: number }>}
 */
const latestSamples = new Map();

/** Returns the sections in their display order. "Needs action" moves above "Flow" if anything waits for an operator. */
function orderSections() {
  /** @param {string} part @returns {any} */
  const getValue = (part) => latestSamples.get(part)?.value;
  const { stuck, failedRefunds, imbalance } = getValue("billing") ?? {};
  const counts = [
    getValue("deadLetters")?.items.length,
    getValue("sagas")?.items.length,
    stuck,
    failedRefunds,
    imbalance?.length,
  ];
  return counts.some(Boolean)
    ? SECTIONS.toSpliced(1, 2, ...SECTIONS.slice(1, 3).reverse())
    : SECTIONS;
}

/**
 * @param {Section} definition
 * @param {Map<string, unknown>} errorsByPart has a key for each part that has arrived, whose value is the part's error,
 * if any
 */
function drawSection({ title, parts, draw }, errorsByPart) {
  const samples = parts.flatMap((part) => latestSamples.get(part) ?? []);
  return section(
    { title, draw: (values) => draw(...values) },
    {
      ...(samples.length === parts.length && {
        data: samples.map(({ value }) => value),
        loadedAt: Math.min(...samples.map(({ at }) => at)),
      }),
      error: parts.map((part) => errorsByPart.get(part)).find(Boolean),
      isLoading: !parts.every((part) => errorsByPart.has(part)),
    },
  );
}

/** @param {import("../shell.js").Visit} visit */
export async function overview(visit) {
  const errorsByPart = new Map();
  const drawPage = () =>
    html`<h1>Overview</h1> ${orderSections().map((definition) => drawSection(definition, errorsByPart))}`;
  /** @param {string} part @param {{ value?: unknown, problem?: any }} sample */
  const onSample = (part, { value, problem }) => {
    if (value) latestSamples.set(part, { value, at: Date.now() });
    errorsByPart.set(part, problem && new ApiError(problem.status, problem));
    visit.show(drawPage());
  };
  /**
   * Called if the gateway rejects the stream, for example because it can't check tokens while MongoDB is down. The
   * health report needs no token, so it is fetched to show the cause.
   * @param {ApiError} error
   */
  const onRejected = async (error) => {
    const value = await fetchHealth().catch(() => undefined);
    for (const part of SECTIONS.flatMap(({ parts }) => parts))
      errorsByPart.set(part, error);
    if (value?.dependencies) onSample("health", { value });
    else visit.show(drawPage());
  };
  void followStream(visit, `/ops/overview?parts=${REQUESTED_PARTS.join(",")}`, {
    hear: onSample,
    refused: onRejected,
  });
  return drawPage();
}
