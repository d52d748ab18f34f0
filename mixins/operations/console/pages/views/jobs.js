/** Background jobs and timers. */
import { api } from "../client.js";
import { html, nothing } from "../lit-html.js";
import { drawSteps } from "../sections.js";
import { gaps, table, when } from "../ui.js";

/** `send-email` -> `send email`. @param {string} kind */
const words = (kind) => kind.replaceAll(/[-_.]/g, " ");

/** @param {{ code: string, message: string, place?: string }} error */
const cause = ({ code, message, place }) =>
  html`${code}: ${message}${place ? html` <small>${place}</small>` : nothing}`;

/** @param {import("../shell.js").Visit} visit */
export async function jobs(visit) {
  const [{ items, unavailable }, failed] = await Promise.all([
    api("GET", "/jobs"),
    api("GET", "/jobs/failed"),
  ]);
  return html`<h1>Jobs and timers</h1>
    <p class="hint">
      A job that fails is tried again until it is given up. A few due jobs are normal; if many remain due, their service is
      overloaded.
    </p>
    ${table(
      items,
      [
        ["Service", (/** @type {any} */ one) => one.service],
        ["Kind", (one) => words(one.kind), "name"],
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
      ],
      "No jobs are waiting.",
    )}
    ${gaps(unavailable)}
    <h2>Jobs that were given up</h2>
    ${table(
      failed.items,
      [
        ["Service", (/** @type {any} */ job) => job.service],
        ["Job", (job) => `${words(job.kind)} ${job.isErased ? "(erased)" : job.key}`],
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
