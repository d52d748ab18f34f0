/** Background jobs and timers. */
import { api, command, mayChange } from "../client.js";
import { html, nothing } from "../lit-html.js";
import { askToChange, drawPause, drawPauses, loadPauses } from "../pauses.js";
import { drawSteps } from "../sections.js";
import { agoOf, badge, gaps, table, when } from "../ui.js";

/** @param {{ code: string, message: string, place?: string }} error */
const cause = ({ code, message, place }) =>
  html`${code}: ${message}${place ? html` <small>${place}</small>` : nothing}`;

/** @param {SubmitEvent} event */
function pauseNamed(event) {
  event.preventDefault();
  const data = new FormData(/** @type {HTMLFormElement} */ (event.target));
  void askToChange(/** @type {any} */ (Object.fromEntries(data)), "Pause");
}

/** For a kind that has no jobs at the moment, and so no row. */
const PAUSE_FORM = html`<form class="filter" @submit=${pauseNamed}>
  <label>Service <input name="service" required></label>
  <label>Kind <input name="kind" required></label>
  <button>Pause this kind</button>
</form>`;

/** In a shared database, a kind may be stored under its service's name. @param {any} jobs */
const toTarget = ({ service, kind }) => ({
  service,
  kind: kind.replace(`${service}:`, ""),
});

/** @param {any[]} kinds @param {import("../shell.js").Visit} visit */
function drawSchedules(kinds, { reload, fail }) {
  const rows = kinds.filter((one) => one.schedule);
  if (rows.length === 0) return nothing;
  /** @param {any} one */
  const run = (one) =>
    confirm(`Run ${one.kind} of ${one.service} now?`) &&
    command("/jobs/run", toTarget(one)).then(reload, fail);
  return html`<h2>Schedules</h2>
    ${table(rows, [
      ["Service", (one) => one.service],
      ["Kind", (one) => one.kind, "name"],
      [
        "Repeats",
        ({ schedule }) => html`<code>${schedule.cron}</code> ${schedule.timeZone}`,
      ],
      ["Next run (UTC)", ({ schedule }) => when(schedule.nextAt)],
      ["Last run (UTC)", ({ schedule }) => when(schedule.lastRun?.endedAt)],
      [
        "Result",
        ({ schedule: { lastRun }, failing }) =>
          html`${lastRun && badge(lastRun.result)} ${failing ? badge("retrying") : nothing}`,
      ],
      [
        "Steps",
        (one) =>
          mayChange()
            ? html`<button @click=${() => run(one)}>Run&nbsp;now</button>`
            : nothing,
      ],
    ])}`;
}

/** @param {import("../shell.js").Visit} visit */
export async function jobs(visit) {
  const [{ items, unavailable }, failed, pauses] = await Promise.all([
    api("GET", "/jobs"),
    api("GET", "/jobs/failed"),
    loadPauses(),
  ]);
  /** @type {any[]} */
  const paused = pauses.items.filter((/** @type {any} */ one) => one.kind);
  /** @param {any} jobs */
  const drawState = (jobs) => {
    const { service, kind } = toTarget(jobs);
    const pause = paused.find((one) => one.service === service && one.kind === kind);
    return drawPause({ service, kind }, pause);
  };
  return html`<h1>Jobs and timers</h1>
    <p class="hint">
      A job that fails is tried again until it is given up. A few due jobs are normal; if many remain due, their service is
      overloaded.
    </p>
    ${table(
      items,
      [
        ["Service", (/** @type {any} */ one) => one.service],
        ["Kind", (one) => one.kind, "name"],
        ["Later", (one) => one.later, "number"],
        ["Due", (one) => one.due, "number"],
        ["Running", (one) => one.running, "number"],
        ["Failing", (one) => one.failing, "number"],
        ["Given up", (one) => one.failed, "number"],
        ["Next", (one) => when(one.nextAt ?? one.schedule?.nextAt)],
        [
          "Last error",
          ({ lastError: last }) =>
            last ? html`${last.code}: ${last.message} (${agoOf(last.at)})` : "–",
        ],
        ["Pause", drawState],
      ],
      "No jobs are waiting.",
    )}
    ${gaps(unavailable)} ${drawSchedules(items, visit)}
    <h2>Paused kinds</h2>
    ${mayChange() ? PAUSE_FORM : nothing} ${drawPauses(paused, pauses.unavailable)}
    <h2>Jobs that were given up</h2>
    ${table(
      failed.items,
      [
        ["Service", (/** @type {any} */ job) => job.service],
        ["Job", (job) => `${job.kind} ${job.isErased ? "(erased)" : job.key}`],
        ["Since", (job) => when(job.failedAt)],
        [
          "Why",
          ({ error, giveUpError }) =>
            html`${cause(error)}${giveUpError ? html`<br />Giving up has failed too. ${cause(giveUpError)}` : nothing}`,
        ],
        ["Steps", (job) => drawSteps("/jobs", job, visit)],
      ],
      "There are none.",
    )}`;
}
