/**
 * Defines the element `<flow-picture>`, a diagram of how events flow from the publishers through the exchange to each
 * service's queue and dead letters.
 */
import { toQueryString } from "./client.js";
import { html, nothing, render, svg } from "./lit-html.js";
import { drawPause } from "./pauses.js";
import { badge, pluralize, table } from "./ui.js";

const compactNumber = new Intl.NumberFormat("en", { notation: "compact" });
/** @param {number} perMinute */
const formatRate = (perMinute) => `${compactNumber.format(Math.ceil(perMinute))}/min`;
/** @param {number | null} ms */
const formatDuration = (ms) =>
  ms === null ? "–" : ms < 1000 ? `${Math.ceil(ms)} ms` : `${(ms / 1000).toFixed(1)} s`;
/** @param {any} queue */
const queueUrl = ({ service }) => `#/queues${toQueryString({ service })}`;
/** @param {any} queue */
const deadLettersUrl = ({ service }) =>
  `#/dead-letters${toQueryString({ consumer: service, status: "open" })}`;

/** @param {any[]} queues */
export const drawQueueTable = (queues) =>
  table(
    queues,
    [
      ["Queue", (queue) => html`<a href=${queueUrl(queue)}>${queue.name}</a>`],
      ["Consumers", (queue) => queue.consumers, "number"],
      ["Waiting", (queue) => queue.waiting, "number"],
      ["Retrying", (queue) => queue.retrying, "number"],
      ["Handled", (queue) => formatRate(queue.perMinute), "number"],
      ["Time", (queue) => formatDuration(queue.handlingMs), "number"],
      ["Failed", (queue) => formatRate(queue.failuresPerMinute), "number"],
      [
        "Dead letters",
        (queue) => html`<a href=${deadLettersUrl(queue)}>${queue.deadLetters}</a>`,
        "number",
      ],
      ["Pause", (queue) => drawPause(queue, queue.pause), "prose"],
    ],
    "No service consumes events.",
  );

/**
 * Draws the lines between the exchange and a column of boxes, with one line for each box.
 * @param {string[]} states the CSS class of each line
 */
const drawConnectingLines = (states, toRows = false) =>
  html`<svg viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">${states.map(
    (state, index) => {
      const row = (index + 0.5) / states.length;
      const [from, to] = toRows ? [0.5, row] : [row, 0.5];
      return svg`<path class=${state} d="M0 ${from}C.5 ${from} .5 ${to} 1 ${to}"></path>`;
    },
  )}</svg>`;

/** @param {any} queue @param {string} state */
const drawQueue = (queue, state) => html`<li class=${state}>
  <a class="box queue" href=${queueUrl(queue)}>
    <strong>${queue.name} ${queue.pause ? badge("paused") : queue.consumers ? nothing : badge("no consumer")}
      ${queue.retrying ? html`<span class="badge wait">${queue.retrying} retrying</span>` : nothing}</strong>
    <small class=${queue.waiting + queue.retrying ? "notice" : ""}>${compactNumber.format(queue.waiting + queue.retrying)} waiting</small>
    <small>${formatRate(queue.perMinute)}</small> <small>${formatDuration(queue.handlingMs)}</small>
  </a>
  <a class="box letters ${queue.deadLetters ? "filled" : ""}" href=${deadLettersUrl(queue)}
    title=${queue.name.replace(/q$/, "dlq")}>${pluralize(queue.deadLetters, "dead letter")}</a>
</li>`;

class FlowPicture extends HTMLElement {
  #eventType = "";

  /** @param {any} flow */
  set flow(flow) {
    const { exchange, publishers, events, queues } = flow;
    const event = events.find(
      (/** @type {any} */ candidate) => candidate.eventType === this.#eventType,
    );
    /** @param {any[]} rows @param {string[] | undefined} highlightedServices */
    const toStates = (rows, highlightedServices) =>
      rows.map(({ service, perMinute }) => {
        if (highlightedServices)
          return highlightedServices.includes(service) ? "chosen" : "aside";
        return perMinute > 0 ? "busy" : "";
      });
    const publisherStates = toStates(publishers, event?.publishers);
    const queueStates = toStates(queues, event?.consumers);
    const onSelect = (/** @type {Event} */ { target }) => {
      this.#eventType = /** @type {HTMLSelectElement} */ (target).value;
      this.flow = flow;
    };
    /** @type {{ service: string, perMinute: number }[]} */
    const senders = publishers;
    const total = senders.reduce((sum, { perMinute }) => sum + perMinute, 0);
    render(
      html`<div class="picture tile">
        <ul class="publishers" aria-label="Publishers">${senders.map((publisher, index) => html`<li class=${publisherStates[index]}><span class="box">${publisher.service} <small>${formatRate(publisher.perMinute)}</small></span></li>`)}</ul>
        ${drawConnectingLines(publisherStates)}
        <div class="box exchange">
          <strong>${exchange}</strong> ${formatRate(event?.perMinute ?? total)}
          ${flow.waitingInOutboxes ? html`<small class="notice">${compactNumber.format(flow.waitingInOutboxes)} waiting in outboxes</small>` : nothing}
          <select aria-label="Event type" @change=${onSelect}>
            <option value="">All types</option>
            ${events.map((/** @type {any} */ option) => html`<option .selected=${option === event}>${option.eventType}</option>`)}
          </select>
          <small role="status">${event && `Goes to ${event.consumers.join(", ") || "no queue"}.`}</small>
        </div>
        ${drawConnectingLines(queueStates, true)}
        <ul aria-label="Queues">${queueStates.map((state, index) => drawQueue(queues[index], state))}</ul>
      </div>
      <details><summary>The queues as a table. Rates and processing times are those of the last minute.</summary>${drawQueueTable(queues)}</details>`,
      this,
    );
  }
}

customElements.define("flow-picture", FlowPicture);

/** @param {any} flow */
export const drawFlow = (flow) => html`<flow-picture .flow=${flow}></flow-picture>`;
