/** `<time-chart .chart=${...}>` shows a value over time. Its colours follow the page, in light and dark mode. */
import { html, render } from "./lit-html.js";
import Plot from "./uplot.js";

/**
 * @typedef {object} Chart
 * @property {string} title
 * @property {(value: number) => string} say formats the value with its unit
 * @property {(value: number) => string} [mark] short format for the axis; default: as `say`
 * @property {number[]} times seconds since 1970
 * @property {(number | null)[]} values null: unknown
 * @property {number} least minimum height of the axis, so that small values look small
 * @property {boolean} [isWhole] the values are whole numbers
 * @property {number[]} [steps] distances that the marks of the axis may have
 * @property {boolean} [isTrouble] any value above 0 is a problem
 */

const HEIGHT = 120;
/** At most, in the font of the axes. */
const CHARACTER_PX = 7;
/** Steps for an axis with whole numbers. */
const WHOLE = [1, 10, 100, 1_000, 10_000, 100_000].flatMap((ten) => [
  ten,
  2 * ten,
  5 * ten,
]);
/** All charts show the cursor at the same minute. */
const TOGETHER = Plot.sync("minutes");

/** @param {number} seconds */
const clock = (seconds) => new Date(seconds * 1000).toISOString().slice(11, 16);

class TimeChart extends HTMLElement {
  /** @type {Chart | undefined} */
  #chart;
  /** @type {Plot | undefined} */
  #plot;
  /** Position of the cursor. @type {number | null | undefined} */
  #index;
  #resized = new ResizeObserver(([entry]) =>
    this.#plot?.setSize({ width: entry?.contentRect.width ?? 0, height: HEIGHT }),
  );
  #scheme = matchMedia("(prefers-color-scheme: dark)");
  #repaint = () => this.#draw();

  /** @param {Chart} chart */
  set chart(chart) {
    const had = this.#chart;
    this.#chart = chart;
    if (!this.isConnected) return;
    if (!had || isBad(had) !== isBad(chart)) this.#draw();
    else {
      this.#plot?.setData([chart.times, chart.values]);
      this.#tell();
    }
  }

  connectedCallback() {
    this.#scheme.addEventListener("change", this.#repaint);
    this.#draw();
  }

  disconnectedCallback() {
    this.#scheme.removeEventListener("change", this.#repaint);
    this.#resized.disconnect();
    this.#plot?.destroy();
    this.#plot = undefined;
  }

  /** Draws the chart with the current colours. */
  #draw() {
    const chart = this.#chart;
    if (!chart) return;
    this.#tell();
    const place = /** @type {HTMLElement} */ (this.querySelector(".plot"));
    this.#plot?.destroy();
    this.#plot = new Plot(
      optionsOf(chart, colours(this), place.clientWidth, (index) => {
        this.#index = index;
        this.#tell();
      }),
      [chart.times, chart.values],
      place,
    );
    this.#resized.disconnect();
    this.#resized.observe(place);
  }

  /** Shows the latest value, or the one at the cursor, as text. */
  #tell() {
    const { title, say, times, values } = /** @type {Chart} */ (this.#chart);
    const known = values.filter((value) => value !== null);
    const at = this.#index ?? values.findLastIndex((value) => value !== null);
    const value = values[at];
    const now = value === null || value === undefined ? "–" : say(value);
    const most = known.length > 0 ? say(Math.max(...known)) : "nothing";
    const time = this.#index === null || this.#index === undefined ? "" : times[at];
    render(
      html`<div class="title">${title}</div>
        <div class="value"><strong>${now}</strong><small>${time ? clock(time) : ""}</small></div>
        <div class="plot" role="img" aria-label="${title}: ${now}, at most ${most}"></div>`,
      this,
    );
  }
}

/** Labels for uPlot's axis. @param {(value: number) => string} say */
const marks = (say) => (/** @type {unknown} */ _, /** @type {number[]} */ splits) =>
  splits.map((value) => say(value));

/** Room for the longest label. @param {unknown} _ @param {string[] | null} labels */
const widthOf = (_, labels) =>
  8 + CHARACTER_PX * Math.max(3, ...(labels ?? []).map(({ length }) => length));

/** @param {Chart} chart */
const isBad = ({ isTrouble = false, values }) =>
  isTrouble && values.some((value) => (value ?? 0) > 0);

/** @param {HTMLElement} element */
function colours(element) {
  const style = getComputedStyle(element);
  return (/** @type {string} */ name) => style.getPropertyValue(`--${name}`).trim();
}

/**
 * @param {Chart} chart
 * @param {(name: string) => string} colour
 * @param {number} width
 * @param {(index: number | null | undefined) => void} onCursor
 * @returns {ConstructorParameters<typeof Plot>[0]}
 */
function optionsOf(chart, colour, width, onCursor) {
  const { say, mark = say, least, isWhole, steps = isWhole ? WHOLE : undefined } = chart;
  const line = colour(isBad(chart) ? "bad" : "accent");
  const axis = {
    stroke: colour("quiet"),
    font: "11px Inter, system-ui",
    ticks: { show: false },
  };
  /** @param {unknown} _ @param {number | null} _min @param {number | null} max @returns {[number, number]} */
  const range = (_, _min, max) => [0, Math.max(least, (max ?? 0) * 1.1)];
  return {
    width,
    height: HEIGHT,
    legend: { show: false },
    padding: [8, 16, 0, 0],
    cursor: { y: false, drag: { x: false, y: false }, sync: { key: TOGETHER.key } },
    scales: { y: { range } },
    series: [{}, { stroke: line, fill: `${line}22`, width: 1.5 }],
    axes: [
      {
        ...axis,
        grid: { show: false },
        size: 24,
        gap: 4,
        space: 60,
        values: marks(clock),
      },
      {
        ...axis,
        grid: { stroke: colour("line"), width: 1 },
        size: widthOf,
        gap: 4,
        space: 32,
        values: marks(mark),
        ...(steps && { incrs: steps }),
      },
    ],
    hooks: {
      setCursor: [(/** @type {Plot} */ { cursor }) => onCursor(cursor.idx)],
    },
  };
}

customElements.define("time-chart", TimeChart);
