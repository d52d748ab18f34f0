/**
 * The console's pages about sagas, which are processes of several steps, such as a paid booking. They also show all
 * events that one request has caused.
 */
import { api, command, mayChange } from "../api.js";
import { renderFlow } from "../flow.js";
import { drawId, drawName } from "../id.js";
import { html, nothing } from "../lit-html.js";
import { timeline } from "../timeline.js";
import { badge, drawTime, table } from "../ui.js";

/**
 * Formats a saga's kind for display. For example, `house_fee` becomes `House fee`.
 * @param {{ kind: string }} saga
 */
const formatKind = ({ kind }) =>
  kind.charAt(0).toUpperCase() + kind.slice(1).replaceAll("_", " ");

/** @param {any} wait */
const drawWait = (wait) =>
  wait
    ? html`${wait.for}, by ${wait.by.replaceAll("_", " ")}${wait.until ? html`, until ${drawTime(wait.until)}` : nothing}`
    : "–";

/** @type {Record<string, string>} */
const TONE_BY_STATE = { ok: "good", failed: "bad", compensated: "wait", stuck: "bad" };

/**
 * Draws the steps that the saga has taken, followed by what it waits for.
 * @param {any} story the saga's history, as the API returns it
 */
const drawSagaTimeline = ({ steps, state, waitsFor }) =>
  timeline(
    steps.map((/** @type {any} */ entry) => ({
      at: entry.at,
      what: html`<a href="#/events/${entry.eventId}">${entry.step}</a>`,
      detail: entry.actorId ? html`by ${drawName(entry.actorId)}` : nothing,
      tone: TONE_BY_STATE[entry.outcome],
    })),
    waitsFor
      ? {
          at: null,
          what: html`Waiting for <strong>${drawWait(waitsFor)}</strong>`,
          tone: TONE_BY_STATE[state],
        }
      : undefined,
  );

/**
 * Draws the form with which an operator resumes or undoes a stuck saga. Both buttons require a reason.
 * @param {string} id
 * @param {{ reload: () => Promise<void>, fail: (error: unknown) => void }} visit
 */
function drawInterventionForm(id, { reload, fail }) {
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const { value } = /** @type {HTMLButtonElement} */ (event.submitter);
    if (
      value === "compensate" &&
      !confirm("Cancel it, and refund everything that was paid?")
    )
      return;
    const reason = String(
      new FormData(/** @type {HTMLFormElement} */ (event.target)).get("reason"),
    );
    command(`/ops/sagas/${encodeURIComponent(id)}/${value}`, { reason }).then(
      reload,
      fail,
    );
  };
  return html`<form class="filter" @submit=${submit}>
    <label>Reason <input name="reason" required maxlength="500"></label>
    <button value="resume">Resume</button><button value="compensate">Undo and pay back</button>
  </form>`;
}

/**
 * Shows an operator's latest intervention in the saga, if there was one.
 * @param {any} intervention
 */
const drawIntervention = (intervention) =>
  intervention
    ? html`<p class="notice" role="status">${intervention.step} ${drawTime(intervention.at)} by ${drawName(intervention.actorId)}: ${intervention.reason}</p>`
    : nothing;

/** @param {{ id: string, reload: () => Promise<void>, fail: (error: unknown) => void }} visit */
export async function saga(visit) {
  const { id } = visit;
  const { items, truncated, story } = await api(
    "GET",
    `/ops/sagas/${encodeURIComponent(id)}`,
  );
  return html`${
    story
      ? html`<h1>${formatKind(story)} ${drawId(story.id)} ${badge(story.state)}</h1>
          ${drawSagaTimeline(story)} ${drawIntervention(story.intervention)} ${mayChange() && story.state === "stuck" ? drawInterventionForm(id, visit) : nothing}`
      : nothing
  }
    ${story ? nothing : html`<h1>Request ${drawId(id)}</h1>`}
    ${story && items.length === 0 ? nothing : html`<h2>Events caused by the request</h2> ${renderFlow(items)}`}
    ${truncated ? html`<p class="notice">More events exist.</p>` : nothing}`;
}

export async function sagas() {
  const { items } = await api("GET", "/ops/sagas?limit=100");
  return html`<h1>Stuck processes</h1>
    <p class="hint">Bookings, jobs and house fees with an overdue step.</p>
    ${table(
      items,
      [
        [
          "What",
          (/** @type {any} */ stuckSaga) =>
            html`${formatKind(stuckSaga)} ${drawId(stuckSaga.id, `#/sagas/${stuckSaga.id}`)}`,
        ],
        ["Waits for", (stuckSaga) => drawWait(stuckSaga.waitsFor)],
        ["Last step", (stuckSaga) => drawTime(stuckSaga.movedAt)],
        [
          "Stepped in",
          ({ intervention }) =>
            intervention ? html`${intervention.step} ${drawTime(intervention.at)}` : "–",
        ],
      ],
      "No saga is stuck.",
    )}`;
}
