/**
 * The console's page that shows the history of one event: its commit, its publication, and what each consumer did with
 * it.
 */
import { api } from "../api.js";
import { renderDemoGuide } from "../demo.js";
import { drawId, drawName } from "../id.js";
import { html, nothing } from "../lit-html.js";
import { drawPause, loadPauses } from "../pauses.js";
import { timeline } from "../timeline.js";
import {
  badge,
  drawAuditDetail,
  drawFields,
  drawJson,
  drawUnavailable,
  table,
} from "../ui.js";

/**
 * The page keeps reloading while the event's last step is younger than this, so that the operator sees its retries as
 * they happen.
 */
const RECENT_STEP_MS = 20_000;
const RELOAD_INTERVAL_MS = 1_000;

/** @param {any} deadLetter */
const drawDeadLetterLink = (deadLetter) =>
  html`<a href="#/dead-letters/${encodeURIComponent(deadLetter.id)}">${deadLetter.code}</a> ${badge(deadLetter.status)}`;

/**
 * The text for each final state of a consumer.
 * @type {Record<string, string>}
 */
const OUTCOME_LABELS = { done: "handled it", ignored: "ignored it" };

/** @param {{ path: string, from?: unknown, to?: unknown, personal?: true }} change */
const describeChange = ({ path, from = null, to = null, personal }) =>
  html`<div><code>${path}</code> ${personal ? "changed" : `${JSON.stringify(from)} → ${JSON.stringify(to)}`}</div>`;

/**
 * Returns the earliest time at which the event is known to have been published. The relay records the publication
 * (`receiptAt`) with a delay, so a consumer's first attempt may be earlier.
 * @param {string | null} receiptAt
 * @param {any[]} consumers
 * @param {string} [since] attempts before this time are ignored
 */
const estimatePublishTime = (receiptAt, consumers, since = "") =>
  receiptAt &&
  consumers
    .flatMap((consumer) => [
      consumer.handledAt,
      ...consumer.failures.map((/** @type {any} */ { at }) => at),
    ])
    .filter((at) => at && at >= since)
    .concat(receiptAt)
    .sort()[0];

/** @param {any} eventHistory @returns {import("../timeline.js").Moment[]} */
const buildTimelineEntries = ({ committed, published, consumers, replays, history }) => [
  {
    at: committed?.at,
    what: html`Committed by <strong>${committed?.service}</strong>`,
    detail: "The change and the event's row in the outbox, in one transaction.",
  },
  {
    at: estimatePublishTime(published.at, consumers),
    what: "Published and confirmed by RabbitMQ",
    detail: "The relay has read the outbox, and each consumer's queue has got a copy.",
  },
  ...replays.map((/** @type {any} */ replay) => ({
    at: estimatePublishTime(
      replay.publishedAt,
      consumers.filter(
        (/** @type {any} */ consumer) => consumer.service === replay.service,
      ),
      history.findLast(
        (/** @type {any} */ { step, service, at }) =>
          step === "replayed" && service === replay.service && at <= replay.publishedAt,
      )?.at ?? replay.publishedAt,
    ),
    what: html`Sent again to <strong>${replay.service}</strong>`,
    tone: "wait",
  })),
  ...consumers.flatMap((/** @type {any} */ consumer) => [
    ...consumer.failures.map((/** @type {any} */ failure) => ({
      at: failure.at,
      what: html`<strong>${consumer.service}</strong> failed, attempt ${failure.attempt}${failure.episode > 1 ? ` after replay ${failure.episode - 1}` : ""}`,
      detail: `${failure.code}: ${failure.message}`,
      tone: "wait",
    })),
    {
      at: consumer.deadLetter?.deadAt,
      what: html`<strong>${consumer.service}</strong> gave up; the event became a dead letter`,
      detail: consumer.deadLetter ? drawDeadLetterLink(consumer.deadLetter) : nothing,
      tone: "bad",
    },
    {
      at: consumer.handledAt,
      what: html`<strong>${consumer.service}</strong> ${OUTCOME_LABELS[consumer.state] ?? consumer.state}${consumer.attempt > 1 ? `, at attempt ${consumer.attempt}` : ""}`,
    },
  ]),
  ...history
    .filter((/** @type {any} */ { step }) => step !== "archived")
    .map((/** @type {any} */ step) => ({
      at: step.at,
      what: html`Dead letter of <strong>${step.service}</strong> ${step.step} by ${drawName(step.actorId)}`,
      detail: step.detail.diff?.map(describeChange) ?? drawAuditDetail(step.detail),
      tone: "wait",
    })),
];

/** @type {Record<string, string>} */
const UNPUBLISHED_HINTS = {
  pending: "It is waiting to be published.",
  unknown: "No outbox contains it: its row has expired, or it comes from elsewhere.",
};

/**
 * Returns the timeline's entry for what the event still waits for, or undefined if all consumers have finished.
 * @param {any} eventHistory
 * @returns {Promise<import("../timeline.js").Moment | undefined>}
 */
async function buildPendingEntry({ published, consumers }) {
  if (published.state !== "published")
    return {
      at: null,
      what: html`${badge(published.state)} ${published.reason ?? UNPUBLISHED_HINTS[published.state]}`,
      tone: ["pending", "delayed"].includes(published.state) ? "wait" : "bad",
    };
  const pendingConsumers = consumers.filter((/** @type {any} */ { state }) =>
    ["waiting", "retrying", "replaying", "unknown"].includes(state),
  );
  if (pendingConsumers.length === 0) return undefined;
  /** @type {{ items: any[] }} */
  const { items: pauses } = await loadPauses();
  const states = pendingConsumers.map((/** @type {any} */ consumer) => {
    const pause = pauses.find(
      ({ service, kind }) => service === consumer.service && !kind,
    );
    return html`<span class="service">${consumer.service} ${badge(consumer.state)} ${pause ? drawPause(pause, pause) : nothing}</span>`;
  });
  return { at: null, what: html`${states}` };
}

/** @param {import("../shell.js").Visit} visit */
export async function event({ id, pause, reload }) {
  const eventHistory = await api("GET", `/ops/events/${encodeURIComponent(id)}`);
  const moments = buildTimelineEntries(eventHistory);
  const guide = await renderDemoGuide(eventHistory);
  if (moments.some(({ at }) => at && Date.now() - Date.parse(at) < RECENT_STEP_MS))
    void pause(RELOAD_INTERVAL_MS).then((isPageOpen) =>
      isPageOpen ? reload() : undefined,
    );
  return html`${guide} <h1>${eventHistory.eventType} <small>${eventHistory.version}</small></h1>
    ${drawFields([
      ["Event", drawId(eventHistory.eventId)],
      [
        "Request",
        drawId(
          eventHistory.correlationId,
          `#/sagas/${encodeURIComponent(eventHistory.correlationId)}`,
        ),
      ],
      [
        "Caused by",
        drawId(eventHistory.causationId, `#/events/${eventHistory.causationId}`),
      ],
      ["By", drawName(eventHistory.actorId)],
      [
        "About",
        html`${drawId(eventHistory.aggregateId, `#/find/${encodeURIComponent(eventHistory.aggregateId)}`)} ${eventHistory.aggregateVersion ? `version ${eventHistory.aggregateVersion}` : ""}`,
      ],
      ["Building", drawName(eventHistory.buildingId)],
    ])}
    <h2>What became of it</h2>
    ${timeline(moments, await buildPendingEntry(eventHistory))}
    <h2>Consumers</h2>
    ${table(
      eventHistory.consumers,
      [
        ["Consumer", (/** @type {any} */ consumer) => consumer.service],
        ["Queue", (consumer) => html`<code>${consumer.service}.q</code>`],
        ["State", (consumer) => badge(consumer.state)],
        [
          "Attempts",
          (consumer) => consumer.attempt ?? consumer.failures.length,
          "number",
        ],
        [
          "Dead letter",
          (consumer) =>
            consumer.deadLetter ? drawDeadLetterLink(consumer.deadLetter) : "–",
        ],
      ],
      "No service consumes it.",
    )}
    <h2>Payload</h2>
    ${eventHistory.payload === null ? html`<p class="empty">The event log does not contain it.</p>` : drawJson(eventHistory.payload)} ${drawUnavailable(eventHistory.unavailable)}`;
}
