/** The Overview's charts of the last hour, with one point per minute. */
import "./chart.js";
import { html, nothing } from "./lit-html.js";

const MINUTE_S = 60;

const roundedFormat = new Intl.NumberFormat("en", { maximumSignificantDigits: 3 });
const compactFormat = new Intl.NumberFormat("en", {
  notation: "compact",
  maximumSignificantDigits: 3,
});
/**
 * Formats a number for an axis, such as 12,500 as "12.5K".
 * @param {number} value
 */
const formatCompact = (value) => compactFormat.format(value);
/**
 * Returns a function that formats a number and appends the unit.
 * @param {string} unit
 * @returns {(value: number) => string}
 */
const formatWithUnit = (unit) => (value) => `${roundedFormat.format(value)}${unit}`;
/**
 * The units of time with their lengths in seconds, largest first.
 * @type {[string, number][]}
 */
const UNITS = [
  ["d", 86_400],
  ["h", 3_600],
  ["min", 60],
  ["s", 1],
];
/**
 * Formats a duration in the largest unit that fits, such as 90 as "1.5 min".
 * @param {number} seconds
 */
function formatDuration(seconds) {
  const [unit, size] = UNITS.find(([, unitSeconds]) => seconds >= unitSeconds) ?? [
    "ms",
    0.001,
  ];
  return `${roundedFormat.format(seconds / size)} ${unit}`;
}
/** The permitted distances between the ticks of an axis that shows durations, in seconds. */
const steps = [
  ...[0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 30],
  ...[1, 2, 5, 10, 30, 60, 120, 360, 720].map((minutes) => minutes * 60),
  ...[1, 2, 5, 10, 20, 50, 100, 500].map((days) => days * 86_400),
];

/**
 * The charts to draw. `field` names the property of each minute's data that a chart shows.
 * @type {({ field: string } & Omit<import("./chart.js").Chart, "times" | "values">)[]}
 */
const CHARTS = [
  {
    field: "eventsPerSecond",
    title: "Events published",
    say: formatWithUnit("/s"),
    mark: formatCompact,
    least: 1,
  },
  { field: "relayLagSeconds", title: "Relay lag", say: formatDuration, steps, least: 1 },
  {
    field: "queued",
    title: "Messages in queues",
    isWhole: true,
    say: formatWithUnit(""),
    mark: formatCompact,
    least: 10,
  },
  {
    field: "retries",
    title: "Retries",
    isWhole: true,
    say: formatWithUnit("/min"),
    mark: formatCompact,
    least: 5,
  },
  {
    field: "deadLetters",
    title: "New dead letters",
    isWhole: true,
    say: formatWithUnit("/min"),
    mark: formatCompact,
    least: 5,
    isTrouble: true,
  },
  {
    field: "requestsPerSecond",
    title: "Requests",
    say: formatWithUnit("/s"),
    mark: formatCompact,
    least: 1,
  },
  {
    field: "failures",
    title: "Failed requests",
    isWhole: true,
    say: formatWithUnit("/min"),
    mark: formatCompact,
    least: 5,
    isTrouble: true,
  },
  { field: "p99Seconds", title: "Latency, p99", say: formatDuration, steps, least: 0.1 },
];

/**
 * Returns the start of every minute in the period, and the items by their time. Minutes without an item become gaps in
 * the line.
 * @param {any[]} items
 * @param {number} minutes the length of the period
 */
function buildTimeAxis(items, minutes) {
  const itemsByTime = new Map(
    items.map((minute) => [Date.parse(minute.at) / 1000, minute]),
  );
  // The axis ends at the newest item if that is later than now, because the browser's clock may be behind the server's.
  const newest = Math.max(
    Math.floor(Date.now() / 1000 / MINUTE_S) * MINUTE_S,
    ...itemsByTime.keys(),
  );
  const times = Array.from(
    { length: minutes + 1 },
    (_, index) => newest - (minutes - index) * MINUTE_S,
  );
  return { times, known: itemsByTime };
}

/**
 * Renders all charts.
 * @param {{ items: any[] }} response one item per minute
 */
export function renderCharts({ items }) {
  const { times, known: itemsByTime } = buildTimeAxis(items, 60);
  return html`<div class="charts">
      ${CHARTS.map(({ field, ...options }) => {
        const values = times.map((second) => itemsByTime.get(second)?.[field] ?? null);
        return html`<time-chart .chart=${{ ...options, times, values }}></time-chart>`;
      })}
    </div>
    ${items.length < 2 ? html`<p class="hint">A new point appears every minute.</p>` : nothing}`;
}
