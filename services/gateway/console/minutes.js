/** Charts of the last hour. */
import "./chart.js";
import { html, nothing } from "./lit-html.js";

const MINUTE_S = 60;

const short = new Intl.NumberFormat("en", { maximumSignificantDigits: 3 });
const tight = new Intl.NumberFormat("en", {
  notation: "compact",
  maximumSignificantDigits: 3,
});
/** @param {number} value */
const plain = (value) => tight.format(value);
/** @param {string} unit @returns {(value: number) => string} */
const as = (unit) => (value) => `${short.format(value)}${unit}`;
/** @type {[string, number][]} */
const UNITS = [
  ["d", 86_400],
  ["h", 3_600],
  ["min", 60],
  ["s", 1],
];
/** @param {number} seconds */
function time(seconds) {
  const [unit, size] = UNITS.find(([, least]) => seconds >= least) ?? ["ms", 0.001];
  return `${short.format(seconds / size)} ${unit}`;
}
/** Round times for an axis, in seconds. */
const steps = [
  ...[0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 30],
  ...[1, 2, 5, 10, 30, 60, 120, 360, 720].map((minutes) => minutes * 60),
  ...[1, 2, 5, 10, 20, 50, 100, 500].map((days) => days * 86_400),
];

/** @type {({ field: string } & Omit<import("./chart.js").Chart, "times" | "values">)[]} */
const FIGURES = [
  {
    field: "eventsPerSecond",
    title: "Events published",
    say: as("/s"),
    mark: plain,
    least: 1,
  },
  { field: "relayLagSeconds", title: "Relay lag", say: time, steps, least: 1 },
  {
    field: "queued",
    title: "Messages in queues",
    isWhole: true,
    say: as(""),
    mark: plain,
    least: 10,
  },
  {
    field: "retries",
    title: "Retries",
    isWhole: true,
    say: as("/min"),
    mark: plain,
    least: 5,
  },
  {
    field: "deadLetters",
    title: "New dead letters",
    isWhole: true,
    say: as("/min"),
    mark: plain,
    least: 5,
    isTrouble: true,
  },
  { field: "requestsPerSecond", title: "Requests", say: as("/s"), mark: plain, least: 1 },
  {
    field: "failures",
    title: "Failed requests",
    isWhole: true,
    say: as("/min"),
    mark: plain,
    least: 5,
    isTrouble: true,
  },
  { field: "p99Seconds", title: "Latency, p99", say: time, steps, least: 0.1 },
];

/** Adds the minutes without data, which become gaps in the line. @param {any[]} items @param {number} minutes */
function onTheClock(items, minutes) {
  const known = new Map(items.map((minute) => [Date.parse(minute.at) / 1000, minute]));
  // The browser's clock may be behind the server's.
  const newest = Math.max(
    Math.floor(Date.now() / 1000 / MINUTE_S) * MINUTE_S,
    ...known.keys(),
  );
  const times = Array.from(
    { length: minutes + 1 },
    (_, index) => newest - (minutes - index) * MINUTE_S,
  );
  return { times, known };
}

/** @param {{ items: any[] }} answer */
export function drawMinutes({ items }) {
  const { times, known } = onTheClock(items, 60);
  return html`<div class="charts">
      ${FIGURES.map(({ field, ...figure }) => {
        const values = times.map((second) => known.get(second)?.[field] ?? null);
        return html`<time-chart .chart=${{ ...figure, times, values }}></time-chart>`;
      })}
    </div>
    ${items.length < 2 ? html`<p class="hint">A new point appears every minute.</p>` : nothing}`;
}
