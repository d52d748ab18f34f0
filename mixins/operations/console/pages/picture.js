/** `<flow-picture .flow=${...}>` draws the publishers, the exchange, each service's queue and its dead letters. */
import { queryOf } from "./client.js";
import { html, nothing, render, svg } from "./lit-html.js";
import { drawPause } from "./pauses.js";
import { badge, count, table } from "./ui.js";

const short = new Intl.NumberFormat("en", { notation: "compact" });
/** @param {number} perMinute */
const rate = (perMinute) => `${short.format(Math.ceil(perMinute))}/min`;
/** @param {number | null} ms */
const time = (ms) =>
  ms === null ? "–" : ms < 1000 ? `${Math.ceil(ms)} ms` : `${(ms / 1000).toFixed(1)} s`;
/** @param {any} queue */
const linkQueue = ({ service }) => `#/queues${queryOf({ service })}`;
/** @param {any} queue */
const linkLetters = ({ service }) =>
  `#/dead-letters${queryOf({ consumer: service, status: "open" })}`;

/** @param {any[]} queues */
export const drawQueueTable = (queues) =>
  table(
    queues,
    [
      ["Queue", (one) => html`<a href=${linkQueue(one)}>${one.name}</a>`],
      ["Consumers", (one) => one.consumers, "number"],
      ["Waiting", (one) => one.waiting, "number"],
      ["Retrying", (one) => one.retrying, "number"],
      ["Handled", (one) => rate(one.perMinute), "number"],
      ["Time", (one) => time(one.handlingMs), "number"],
      ["Failed", (one) => rate(one.failuresPerMinute), "number"],
      [
        "Dead letters",
        (one) => html`<a href=${linkLetters(one)}>${one.deadLetters}</a>`,
        "number",
      ],
      ["Pause", (one) => drawPause(one, one.pause)],
    ],
    "No service consumes events.",
  );

/** One wire from the middle of each row to the middle of the other side. @param {string[]} states of the rows */
const drawWires = (states, toRows = false) =>
  html`<svg viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">${states.map(
    (state, at) => {
      const row = (at + 0.5) / states.length;
      const [from, to] = toRows ? [0.5, row] : [row, 0.5];
      return svg`<path class=${state} d="M0 ${from}C.5 ${from} .5 ${to} 1 ${to}"></path>`;
    },
  )}</svg>`;

/** @param {any} queue @param {string} state */
const drawQueue = (queue, state) => html`<li class=${state}>
  <a class="box queue" href=${linkQueue(queue)}>
    <strong>${queue.name} ${queue.pause ? badge("paused") : queue.consumers ? nothing : badge("no consumer")}
      ${queue.retrying ? html`<span class="badge wait">${queue.retrying} retrying</span>` : nothing}</strong>
    <small class=${queue.waiting + queue.retrying ? "notice" : ""}>${short.format(queue.waiting + queue.retrying)} waiting</small>
    <small>${rate(queue.perMinute)}</small> <small>${time(queue.handlingMs)}</small>
  </a>
  <a class="box letters ${queue.deadLetters ? "filled" : ""}" href=${linkLetters(queue)}
    title=${queue.name.replace(/q$/, "dlq")}>${count(queue.deadLetters, "dead letter")}</a>
</li>`;

class FlowPicture extends HTMLElement {
  #eventType = "";

  /** @param {any} flow */
  set flow(flow) {
    const { exchange, publishers, events, queues } = flow;
    const event = events.find(
      (/** @type {any} */ one) => one.eventType === this.#eventType,
    );
    /** @param {any[]} rows @param {string[] | undefined} chosen */
    const toStates = (rows, chosen) =>
      rows.map(({ service, perMinute }) => {
        if (chosen) return chosen.includes(service) ? "chosen" : "aside";
        return perMinute > 0 ? "busy" : "";
      });
    const sending = toStates(publishers, event?.publishers);
    const getting = toStates(queues, event?.consumers);
    const choose = (/** @type {Event} */ { target }) => {
      this.#eventType = /** @type {HTMLSelectElement} */ (target).value;
      this.flow = flow;
    };
    /** @type {{ service: string, perMinute: number }[]} */
    const senders = publishers;
    const total = senders.reduce((all, { perMinute }) => all + perMinute, 0);
    render(
      html`<div class="picture tile">
        <ul class="publishers" aria-label="Publishers">${senders.map((one, at) => html`<li class=${sending[at]}><span class="box">${one.service} <small>${rate(one.perMinute)}</small></span></li>`)}</ul>
        ${drawWires(sending)}
        <div class="box exchange">
          <strong>${exchange}</strong> ${rate(event?.perMinute ?? total)}
          ${flow.waitingInOutboxes ? html`<small class="notice">${short.format(flow.waitingInOutboxes)} waiting in outboxes</small>` : nothing}
          <select aria-label="Event type" @change=${choose}>
            <option value="">All types</option>
            ${events.map((/** @type {any} */ one) => html`<option .selected=${one === event}>${one.eventType}</option>`)}
          </select>
          <small role="status">${event && `Goes to ${event.consumers.join(", ") || "no queue"}.`}</small>
        </div>
        ${drawWires(getting, true)}
        <ul aria-label="Queues">${getting.map((state, at) => drawQueue(queues[at], state))}</ul>
      </div>
      <details><summary>The queues as a table. Rates and processing times are those of the last minute.</summary>${drawQueueTable(queues)}</details>`,
      this,
    );
  }
}

customElements.define("flow-picture", FlowPicture);

/** @param {any} flow */
export const drawFlow = (flow) => html`<flow-picture .flow=${flow}></flow-picture>`;
