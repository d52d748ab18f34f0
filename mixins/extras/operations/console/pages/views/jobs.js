/** The page that shows background jobs, schedules and permanently failed jobs. */
import { api, command, mayChange } from "../client.js";
import { html, nothing } from "../lit-html.js";
import { drawPause, drawPauses, loadPauses, promptPauseOrResume } from "../pauses.js";
import { drawRetryAndDiscard } from "../sections.js";
import { badge, drawAgo, drawTime, drawUnavailable, table } from "../ui.js";

/** @param {{ code: string, message: string, place?: string }} error */
const drawError = ({ code, message, place }) =>
  html`${code}: ${message}${place ? html` <small>${place}</small>` : nothing}`;

/** @param {SubmitEvent} event */
function submitPauseForm(event) {
  event.preventDefault();
  const data = new FormData(/** @type {HTMLFormElement} */ (event.target));
  void promptPauseOrResume(/** @type {any} */ (Object.fromEntries(data)), "Pause");
}

/**
 * A form to pause a job type by its name. A type that has no jobs at the moment has no row in the table, and so no
 * Pause button.
 */
const PAUSE_FORM = html`<form class="filter" @submit=${submitPauseForm}>
  <label>Service <input name="service" required></label>
  <label>Kind <input name="kind" required></label>
  <button>Pause this kind</button>
</form>`;

/**
 * Returns the service and the job type of a row. It removes the prefix `{service}:`, which a stored type can have if
 * several services share a database.
 * @param {any} jobs
 */
const toTarget = ({ service, kind }) => ({
  service,
  kind: kind.replace(`${service}:`, ""),
});

/** @param {any[]} kinds @param {import("../shell.js").Visit} visit */
function drawSchedules(kinds, { reload, fail }) {
  const rows = kinds.filter((row) => row.schedule);
  if (rows.length === 0) return nothing;
  /** @param {any} row */
  const run = (row) =>
    confirm(`Run ${row.kind} of ${row.service} now?`) &&
    command("/jobs/run", toTarget(row)).then(reload, fail);
  return html`<h2>Schedules</h2>
    ${table(rows, [
      ["Service", (row) => row.service],
      ["Kind", (row) => row.kind, "name"],
      [
        "Repeats",
        ({ schedule }) => html`<code>${schedule.cron}</code> ${schedule.timeZone}`,
      ],
      ["Next run (UTC)", ({ schedule }) => drawTime(schedule.nextAt)],
      ["Last run (UTC)", ({ schedule }) => drawTime(schedule.lastRun?.endedAt)],
      [
        "Result",
        ({ schedule: { lastRun }, failing }) =>
          html`${lastRun && badge(lastRun.result)} ${failing ? badge("retrying") : nothing}`,
      ],
      [
        "Steps",
        (row) =>
          mayChange()
            ? html`<button @click=${() => run(row)}>Run&nbsp;now</button>`
            : nothing,
      ],
    ])}`;
}

/** @param {import("../shell.js").Visit} visit */
export async function jobsPage(visit) {
  const [{ items, unavailable }, failed, pauses] = await Promise.all([
    api("GET", "/jobs"),
    api("GET", "/jobs/failed"),
    loadPauses(),
  ]);
  /** @type {any[]} */
  const jobPauses = pauses.items.filter((/** @type {any} */ pause) => pause.kind);
  /** @param {any} jobs */
  const drawState = (jobs) => {
    const { service, kind } = toTarget(jobs);
    const pause = jobPauses.find(
      (candidate) => candidate.service === service && candidate.kind === kind,
    );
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
        ["Service", (/** @type {any} */ row) => row.service],
        ["Kind", (row) => row.kind, "name"],
        ["Later", (row) => row.later, "number"],
        ["Due", (row) => row.due, "number"],
        ["Running", (row) => row.running, "number"],
        ["Failing", (row) => row.failing, "number"],
        ["Given up", (row) => row.failed, "number"],
        ["Next", (row) => drawTime(row.nextAt ?? row.schedule?.nextAt)],
        [
          "Last error",
          ({ lastError: last }) =>
            last ? html`${last.code}: ${last.message} (${drawAgo(last.at)})` : "–",
        ],
        ["Pause", drawState],
      ],
      "No jobs are waiting.",
    )}
    ${drawUnavailable(unavailable)} ${drawSchedules(items, visit)}
    <h2>Paused kinds</h2>
    ${mayChange() ? PAUSE_FORM : nothing} ${drawPauses(jobPauses, pauses.unavailable)}
    <h2>Jobs that were given up</h2>
    ${table(
      failed.items,
      [
        ["Service", (/** @type {any} */ job) => job.service],
        ["Job", (job) => `${job.kind} ${job.isErased ? "(erased)" : job.key}`],
        ["Since", (job) => drawTime(job.failedAt)],
        [
          "Why",
          ({ error, giveUpError }) =>
            html`${drawError(error)}${giveUpError ? html`<br />Giving up has failed too. ${drawError(giveUpError)}` : nothing}`,
        ],
        ["Steps", (job) => drawRetryAndDiscard("/jobs", job, visit)],
      ],
      "There are none.",
    )}`;
}
