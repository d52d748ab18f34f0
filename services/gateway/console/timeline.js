/** A list of events with the time between them. */
import { html, nothing } from "./lit-html.js";
import { drawTime } from "./ui.js";

/** @type {[name: string, seconds: number, smaller: string, ofThese: number][]} */
const UNITS = [
  ["days", 86_400, "h", 3_600],
  ["h", 3_600, "min", 60],
  ["min", 60, "s", 1],
];

/** Shorter pauses are not shown, in milliseconds. */
const PAUSE_MS = 1_000;

/** `1250` -> `1.25 s`; `90000` -> `1 min 30 s`. @param {number} ms */
export function duration(ms) {
  const seconds = ms / 1_000;
  const unit = UNITS.find(([, size]) => seconds >= size);
  if (!unit)
    return ms < 1_000 ? `${Math.round(ms)} ms` : `${Number(seconds.toPrecision(3))} s`;
  const [name, size, smaller, ofThese] = unit;
  const rest = Math.floor((seconds % size) / ofThese);
  const count = Math.floor(seconds / size);
  return `${count} ${count === 1 && name === "days" ? "day" : name}${rest > 0 ? ` ${rest} ${smaller}` : ""}`;
}

/**
 * @typedef {object} Moment
 * @property {string | null | undefined} at ISO 8601; moments without a time are omitted
 * @property {import("./ui.js").Content} what
 * @property {import("./ui.js").Content} [detail]
 * @property {string | undefined} [tone] good, wait or bad
 */

/** @param {Moment[]} moments in any order @param {Moment} [next] the expected one */
export function timeline(moments, next) {
  const known = moments
    .flatMap((moment) => (moment.at ? [{ ...moment, ms: Date.parse(moment.at) }] : []))
    .sort((a, b) => a.ms - b.ms);
  const start = known[0]?.ms ?? 0;
  return html`<ol class="timeline">
    ${known.map(({ at, ms, what, detail, tone }, index) => {
      const before = known[index - 1]?.ms ?? ms;
      return html`<li class=${tone ?? "good"}>
        <span class="since" title="Since the beginning">${index === 0 ? drawTime(at) : `+${duration(ms - start)}`}</span>
        <div>${what} ${ms - before >= PAUSE_MS ? html`<small>after ${duration(ms - before)}</small>` : nothing}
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
