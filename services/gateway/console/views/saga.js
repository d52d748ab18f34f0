/** Everything caused by a request, and the booking, job or house fee it belongs to. */
import { api, command, mayChange } from "../api.js";
import { renderFlow } from "../flow.js";
import { drawId, drawName } from "../id.js";
import { html, nothing } from "../lit-html.js";
import { timeline } from "../timeline.js";
import { badge, drawTime, table } from "../ui.js";

/** `house_fee` -> `House fee`. @param {{ kind: string }} process */
const kindOf = ({ kind }) =>
  kind.charAt(0).toUpperCase() + kind.slice(1).replaceAll("_", " ");

/** @param {any} wait */
const waitOf = (wait) =>
  wait
    ? html`${wait.for}, by ${wait.by.replaceAll("_", " ")}${wait.until ? html`, until ${drawTime(wait.until)}` : nothing}`
    : "–";

/** @type {Record<string, string>} */
const TONES = { ok: "good", failed: "bad", compensated: "wait", stuck: "bad" };

/** The steps, followed by what the saga waits for. @param {any} story */
const lineOf = ({ steps, state, waitsFor }) =>
  timeline(
    steps.map((/** @type {any} */ one) => ({
      at: one.at,
      what: html`<a href="#/events/${one.eventId}">${one.step}</a>`,
      detail: one.actorId ? html`by ${drawName(one.actorId)}` : nothing,
      tone: TONES[one.outcome],
    })),
    waitsFor
      ? {
          at: null,
          what: html`Waiting for <strong>${waitOf(waitsFor)}</strong>`,
          tone: TONES[state],
        }
      : undefined,
  );

/**
 * Both interventions require a reason. @param {string} id @param {{ reload: () => Promise<void>, fail: (error: unknown)
 * => void }} visit
 */
function steppingIn(id, { reload, fail }) {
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

/** @param {any} last */
const lastStep = (last) =>
  last
    ? html`<p class="notice" role="status">${last.step} ${drawTime(last.at)} by ${drawName(last.actorId)}: ${last.reason}</p>`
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
      ? html`<h1>${kindOf(story)} ${drawId(story.id)} ${badge(story.state)}</h1>
          ${lineOf(story)} ${lastStep(story.intervention)} ${mayChange() && story.state === "stuck" ? steppingIn(id, visit) : nothing}`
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
          (/** @type {any} */ one) =>
            html`${kindOf(one)} ${drawId(one.id, `#/sagas/${one.id}`)}`,
        ],
        ["Waits for", (one) => waitOf(one.waitsFor)],
        ["Last step", (one) => drawTime(one.movedAt)],
        [
          "Stepped in",
          ({ intervention: last }) =>
            last ? html`${last.step} ${drawTime(last.at)}` : "–",
        ],
      ],
      "No saga is stuck.",
    )}`;
}
