/** Background jobs and timers. */
import { api, mayChange } from "../client.js";
import { html, nothing } from "../lit-html.js";
import { askToChange, drawPause, drawPauses, loadPauses } from "../pauses.js";
import { drawSteps } from "../sections.js";
import { gaps, table, when } from "../ui.js";

/** @param {{ code: string, message: string, place?: string }} error */
const cause = ({ code, message, place }) =>
  html`${code}: ${message}${place ? html` <small>${place}</small>` : nothing}`;

/** @param {SubmitEvent} event */
function pauseNamed(event) {
  event.preventDefault();
  const data = new FormData(/** @type {HTMLFormElement} */ (event.target));
  askToChange(/** @type {any} */ (Object.fromEntries(data)), "Pause");
}

/** For a kind that has no jobs at the moment, and so no row. */
const PAUSE_FORM = html`<form class="filter" @submit=${pauseNamed}>
  <label>Service <input name="service" required></label>
  <label>Kind <input name="kind" required></label>
  <button>Pause this kind</button>
</form>`;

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
  const drawState = ({ service, kind: stored }) => {
    // In a shared database, a kind may be stored under its service's name.
    const kind = stored.replace(`${service}:`, "");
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
        ["Next", (one) => when(one.nextAt)],
        [
          "Last error",
          ({ lastError: last }) =>
            last ? html`${last.code}: ${last.message} (${when(last.at)})` : "–",
        ],
        ["Pause", drawState],
      ],
      "No jobs are waiting.",
    )}
    ${gaps(unavailable)}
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
