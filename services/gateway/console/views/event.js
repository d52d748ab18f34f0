/** The complete history of an event. */
import { api } from "../api.js";
import { renderDemoGuide } from "../demo.js";
import { drawId, drawName } from "../id.js";
import { html, nothing } from "../lit-html.js";
import { timeline } from "../timeline.js";
import {
  badge,
  drawAuditDetail,
  drawFields,
  drawJson,
  drawUnavailable,
  table,
} from "../ui.js";

/** The page follows an event closely while its last step is younger than this, which outlasts the pauses between retries. */
const LIVE_MS = 20_000;
const LOOK_AGAIN_MS = 1_000;

/** @param {any} letter */
const linkOf = (letter) =>
  html`<a href="#/dead-letters/${encodeURIComponent(letter.id)}">${letter.code}</a> ${badge(letter.status)}`;

/** Results of a consumer. @type {Record<string, string>} */
const ENDS = { done: "handled it", ignored: "ignored it" };

/** @param {{ path: string, from?: unknown, to?: unknown, personal?: true }} change */
const describeChange = ({ path, from = null, to = null, personal }) =>
  html`<div><code>${path}</code> ${personal ? "changed" : `${JSON.stringify(from)} → ${JSON.stringify(to)}`}</div>`;

/**
 * The relay writes its receipt a moment later, when a consumer may have had the event already.
 * @param {string | null} receiptAt @param {any[]} consumers @param {string} [since] when it was committed
 */
const sentAt = (receiptAt, consumers, since = "") =>
  receiptAt &&
  consumers
    .flatMap((way) => [
      way.handledAt,
      ...way.failures.map((/** @type {any} */ { at }) => at),
    ])
    .filter((at) => at && at >= since)
    .concat(receiptAt)
    .sort()[0];

/** @param {any} told @returns {import("../timeline.js").Moment[]} */
const momentsOf = ({ committed, published, consumers, replays, history }) => [
  {
    at: committed?.at,
    what: html`Committed by <strong>${committed?.service}</strong>`,
    detail: "The change and the event's row in the outbox, in one transaction.",
  },
  {
    at: sentAt(published.at, consumers),
    what: "Published and confirmed by RabbitMQ",
    detail: "The relay has read the outbox, and each consumer's queue has got a copy.",
  },
  ...replays.map((/** @type {any} */ replay) => ({
    at: sentAt(
      replay.publishedAt,
      consumers.filter((/** @type {any} */ way) => way.service === replay.service),
      history.findLast(
        (/** @type {any} */ { step, service, at }) =>
          step === "replayed" && service === replay.service && at <= replay.publishedAt,
      )?.at ?? replay.publishedAt,
    ),
    what: html`Sent again to <strong>${replay.service}</strong>`,
    tone: "wait",
  })),
  ...consumers.flatMap((/** @type {any} */ way) => [
    ...way.failures.map((/** @type {any} */ failure) => ({
      at: failure.at,
      what: html`<strong>${way.service}</strong> failed, attempt ${failure.attempt}${failure.episode > 1 ? ` after replay ${failure.episode - 1}` : ""}`,
      detail: `${failure.code}: ${failure.message}`,
      tone: "wait",
    })),
    {
      at: way.deadLetter?.deadAt,
      what: html`<strong>${way.service}</strong> gave up; the event became a dead letter`,
      detail: way.deadLetter ? linkOf(way.deadLetter) : nothing,
      tone: "bad",
    },
    {
      at: way.handledAt,
      what: html`<strong>${way.service}</strong> ${ENDS[way.state] ?? way.state}${way.attempt > 1 ? `, at attempt ${way.attempt}` : ""}`,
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
const UNPUBLISHED = {
  pending: "It is waiting to be published.",
  unknown: "No outbox contains it: its row has expired, or it comes from elsewhere.",
};

/** The next expected step. @param {any} told @returns {import("../timeline.js").Moment | undefined} */
function nextOf({ published, consumers }) {
  if (published.state !== "published")
    return {
      at: null,
      what: html`${badge(published.state)} ${published.reason ?? UNPUBLISHED[published.state]}`,
      tone: published.state === "pending" ? "wait" : "bad",
    };
  const open = consumers.filter((/** @type {any} */ { state }) =>
    ["waiting", "retrying", "replaying", "unknown"].includes(state),
  );
  if (open.length === 0) return undefined;
  const states = open.map(
    (/** @type {any} */ way) =>
      html`<span class="service">${way.service} ${badge(way.state)}</span>`,
  );
  return { at: null, what: html`${states}` };
}

/** @param {import("../shell.js").Visit} visit */
export async function event({ id, pause, reload }) {
  const told = await api("GET", `/ops/events/${encodeURIComponent(id)}`);
  const moments = momentsOf(told);
  const guide = await renderDemoGuide(told);
  if (moments.some(({ at }) => at && Date.now() - Date.parse(at) < LIVE_MS))
    void pause(LOOK_AGAIN_MS).then((isHere) => (isHere ? reload() : undefined));
  return html`${guide} <h1>${told.eventType} <small>${told.version}</small></h1>
    ${drawFields([
      ["Event", drawId(told.eventId)],
      [
        "Request",
        drawId(told.correlationId, `#/sagas/${encodeURIComponent(told.correlationId)}`),
      ],
      ["Caused by", drawId(told.causationId, `#/events/${told.causationId}`)],
      ["By", drawName(told.actorId)],
      [
        "About",
        html`${drawId(told.aggregateId, `#/find/${encodeURIComponent(told.aggregateId)}`)} ${told.aggregateVersion ? `version ${told.aggregateVersion}` : ""}`,
      ],
      ["Building", drawName(told.buildingId)],
    ])}
    <h2>What became of it</h2>
    ${timeline(moments, nextOf(told))}
    <h2>Consumers</h2>
    ${table(
      told.consumers,
      [
        ["Consumer", (/** @type {any} */ way) => way.service],
        ["Queue", (way) => html`<code>${way.service}.q</code>`],
        ["State", (way) => badge(way.state)],
        ["Attempts", (way) => way.attempt ?? way.failures.length, "number"],
        ["Dead letter", (way) => (way.deadLetter ? linkOf(way.deadLetter) : "–")],
      ],
      "No service consumes it.",
    )}
    <h2>Payload</h2>
    ${told.payload === null ? html`<p class="empty">The event log does not contain it.</p>` : drawJson(told.payload)} ${drawUnavailable(told.unavailable)}`;
}
