/**
 * The custom element `<time-chart .chart=${...}>`, which draws a value over time. It takes its colours from the page's
 * light or dark theme.
 */
import { html, render } from "./lit-html.js";
import Plot from "./uplot.js";

/**
 * The data and options of one chart.
 * @typedef {object} Chart
 * @property {string} title
 * @property {(value: number) => string} say formats a value with its unit
 * @property {(value: number) => string} [mark] a shorter format for the axis labels; the default is `say`
 * @property {number[]} times seconds since 1970
 * @property {(number | null)[]} values one value per time, or null if it is unknown
 * @property {number} least the y axis reaches at least this value, so that small values look small
 * @property {boolean} [isWhole] true if the values are integers
 * @property {number[]} [steps] the permitted distances between the ticks of the y axis
 * @property {boolean} [isTrouble] true if any value above 0 is a problem, which turns the line to the error colour
 */

const HEIGHT = 120;
/** The greatest width of a character in the font of the axis labels. */
const MAX_CHARACTER_WIDTH_PX = 7;
/** The permitted distances between ticks for integer values: 1, 2, 5, 10, 20, 50 and so on. */
const INTEGER_STEPS = [1, 10, 100, 1_000, 10_000, 100_000].flatMap((powerOfTen) => [
  powerOfTen,
  2 * powerOfTen,
  5 * powerOfTen,
]);
/** Links the cursors of all charts, so that they point at the same minute. */
const CURSOR_SYNC = Plot.sync("minutes");

/**
 * Formats a time as HH:MM in UTC.
 * @param {number} seconds since 1970
 */
const formatClockTime = (seconds) => new Date(seconds * 1000).toISOString().slice(11, 16);

class TimeChart extends HTMLElement {
  /** @type {Chart | undefined} */
  #chart;
  /** @type {Plot | undefined} */
  #plot;
  /**
   * The index of the value under the cursor, if the cursor is over a chart.
   * @type {number | null | undefined}
   */
  #cursorIndex;
  #resizeObserver = new ResizeObserver(([entry]) =>
    this.#plot?.setSize({ width: entry?.contentRect.width ?? 0, height: HEIGHT }),
  );
  #darkModeQuery = matchMedia("(prefers-color-scheme: dark)");
  #repaint = () => this.#draw();

  /**
   * Shows new data. The plot is rebuilt only the first time, and when its colour changes.
   * @param {Chart} chart
   */
  set chart(chart) {
    const previous = this.#chart;
    this.#chart = chart;
    if (!this.isConnected) return;
    if (!previous || showsProblem(previous) !== showsProblem(chart)) this.#draw();
    else {
      this.#plot?.setData([chart.times, chart.values]);
      this.#renderText();
    }
  }

  connectedCallback() {
    this.#darkModeQuery.addEventListener("change", this.#repaint);
    this.#draw();
  }

  disconnectedCallback() {
    this.#darkModeQuery.removeEventListener("change", this.#repaint);
    this.#resizeObserver.disconnect();
    this.#plot?.destroy();
    this.#plot = undefined;
  }

  /** Draws the chart with the current colours. */
  #draw() {
    const chart = this.#chart;
    if (!chart) return;
    this.#renderText();
    const container = /** @type {HTMLElement} */ (this.querySelector(".plot"));
    this.#plot?.destroy();
    this.#plot = new Plot(
      buildPlotOptions(
        chart,
        createColourLookup(this),
        container.clientWidth,
        (index) => {
          this.#cursorIndex = index;
          this.#renderText();
        },
      ),
      [chart.times, chart.values],
      container,
    );
    this.#resizeObserver.disconnect();
    this.#resizeObserver.observe(container);
  }

  /** Renders the title and, as text, the value under the cursor or else the latest value. */
  #renderText() {
    const { title, say, times, values } = /** @type {Chart} */ (this.#chart);
    const knownValues = values.filter((value) => value !== null);
    const index = this.#cursorIndex ?? values.findLastIndex((value) => value !== null);
    const value = values[index];
    const valueText = value === null || value === undefined ? "–" : say(value);
    const maxText = knownValues.length > 0 ? say(Math.max(...knownValues)) : "nothing";
    const time =
      this.#cursorIndex === null || this.#cursorIndex === undefined ? "" : times[index];
    render(
      html`<div class="title">${title}</div>
        <div class="value"><strong>${valueText}</strong><small>${time ? formatClockTime(time) : ""}</small></div>
        <div class="plot" role="img" aria-label="${title}: ${valueText}, at most ${maxText}"></div>`,
      this,
    );
  }
}

/**
 * Returns a uPlot callback that formats the labels of an axis.
 * @param {(value: number) => string} format
 */
const formatAxisLabels =
  (format) => (/** @type {unknown} */ _, /** @type {number[]} */ splits) =>
    splits.map((value) => format(value));

/**
 * Returns the width in pixels that the y axis needs for its longest label.
 * @param {unknown} _
 * @param {string[] | null} labels
 */
const computeAxisWidth = (_, labels) =>
  8 + MAX_CHARACTER_WIDTH_PX * Math.max(3, ...(labels ?? []).map(({ length }) => length));

/**
 * Returns true if the chart counts problems and any of its values is above 0.
 * @param {Chart} chart
 */
const showsProblem = ({ isTrouble = false, values }) =>
  isTrouble && values.some((value) => (value ?? 0) > 0);

/**
 * Returns a function that reads a colour from the element's CSS variables.
 * @param {HTMLElement} element
 */
function createColourLookup(element) {
  const style = getComputedStyle(element);
  return (/** @type {string} */ name) => style.getPropertyValue(`--${name}`).trim();
}

/**
 * Builds the uPlot options for a chart.
 * @param {Chart} chart
 * @param {(name: string) => string} colour returns a colour of the page's theme
 * @param {number} width
 * @param {(index: number | null | undefined) => void} onCursor
 * @returns {ConstructorParameters<typeof Plot>[0]}
 */
function buildPlotOptions(chart, colour, width, onCursor) {
  const {
    say,
    mark = say,
    least,
    isWhole,
    steps = isWhole ? INTEGER_STEPS : undefined,
  } = chart;
  const lineColour = colour(showsProblem(chart) ? "bad" : "accent");
  const axis = {
    stroke: colour("quiet"),
    font: "11px Inter, system-ui",
    ticks: { show: false },
  };
  /**
   * Returns the range of the y axis, from 0 to 10 % above the highest value.
   * @param {unknown} _
   * @param {number | null} _min
   * @param {number | null} max
   * @returns {[number, number]}
   */
  const range = (_, _min, max) => [0, Math.max(least, (max ?? 0) * 1.1)];
  return {
    width,
    height: HEIGHT,
    legend: { show: false },
    padding: [8, 16, 0, 0],
    cursor: { y: false, drag: { x: false, y: false }, sync: { key: CURSOR_SYNC.key } },
    scales: { y: { range } },
    series: [{}, { stroke: lineColour, fill: `${lineColour}22`, width: 1.5 }],
    axes: [
      {
        ...axis,
        grid: { show: false },
        size: 24,
        gap: 4,
        space: 60,
        values: formatAxisLabels(formatClockTime),
      },
      {
        ...axis,
        grid: { stroke: colour("line"), width: 1 },
        size: computeAxisWidth,
        gap: 4,
        space: 32,
        values: formatAxisLabels(mark),
        ...(steps && { incrs: steps }),
      },
    ],
    hooks: {
      setCursor: [(/** @type {Plot} */ { cursor }) => onCursor(cursor.idx)],
    },
  };
}

customElements.define("time-chart", TimeChart);
