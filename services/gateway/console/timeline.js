/** Renders a timeline: a list of steps with the time between them. */
import { html, nothing } from "./lit-html.js";
import { drawTime } from "./ui.js";

/**
 * The units for durations, largest first. Each is paired with the next smaller unit, which is used for the remainder.
 * @type {[name: string, seconds: number, smallerName: string, smallerSeconds: number][]}
 */
const UNITS = [
  ["days", 86_400, "h", 3_600],
  ["h", 3_600, "min", 60],
  ["min", 60, "s", 1],
];

/** The pause before a step is shown only if it is at least this long. */
const MIN_SHOWN_PAUSE_MS = 1_000;

/**
 * Formats a duration, such as 1250 as "1.25 s" and 90000 as "1 min 30 s".
 * @param {number} ms
 */
export function formatDuration(ms) {
  const seconds = ms / 1_000;
  const unit = UNITS.find(([, size]) => seconds >= size);
  if (!unit)
    return ms < 1_000 ? `${Math.round(ms)} ms` : `${Number(seconds.toPrecision(3))} s`;
  const [name, size, smallerName, smallerSize] = unit;
  const remainder = Math.floor((seconds % size) / smallerSize);
  const count = Math.floor(seconds / size);
  return `${count} ${count === 1 && name === "days" ? "day" : name}${remainder > 0 ? ` ${remainder} ${smallerName}` : ""}`;
}

/**
 * One step of a timeline.
 * @typedef {object} Moment
 * @property {string | null | undefined} at its time in ISO 8601; a past step without a time is omitted
 * @property {import("./ui.js").Content} what what happened
 * @property {import("./ui.js").Content} [detail]
 * @property {string | undefined} [tone] the CSS class for its colour: good, wait or bad
 */

/**
 * Renders the steps in the order of their times.
 * @param {Moment[]} moments the past steps, in any order
 * @param {Moment} [next] the step that is expected next
 */
export function timeline(moments, next) {
  const sortedMoments = moments
    .flatMap((moment) => (moment.at ? [{ ...moment, ms: Date.parse(moment.at) }] : []))
    .sort((a, b) => a.ms - b.ms);
  const start = sortedMoments[0]?.ms ?? 0;
  return html`<ol class="timeline">
    ${sortedMoments.map(({ at, ms, what, detail, tone }, index) => {
      const previousMs = sortedMoments[index - 1]?.ms ?? ms;
      return html`<li class=${tone ?? "good"}>
        <span class="since" title="Since the beginning">${index === 0 ? drawTime(at) : `+${formatDuration(ms - start)}`}</span>
        <div>${what} ${ms - previousMs >= MIN_SHOWN_PAUSE_MS ? html`<small>after ${formatDuration(ms - previousMs)}</small>` : nothing}
          ${detail ? html`<div class="detail">${detail}</div>` : nothing}</div>
      </li>`;
    })}
    ${
      next
        ? html`<li class="next ${next.tone ?? "wait"}"><span class="since">${next.at ? drawTime(next.at) : "now"}</span>
            <div>${next.what}</div></li>`
        : nothing
    }
  </ol>`;
}
