/**
 * The page that shows the queues of all services. With `?service=`, it shows one service's queue, bindings and dead
 * letters.
 */
import { api, toQueryString } from "../client.js";
import { html, nothing } from "../lit-html.js";
import { drawInParts } from "../parts.js";
import { drawQueueTable } from "../picture.js";
import { drawGroups } from "../sections.js";
import { table } from "../ui.js";

/** @param {{ items: any[] }} queues */
const drawDepths = ({ items }) => html`
  <p class="hint">Retry queues and parked.dlq need no consumer: their messages wait for a delay or for a person.</p>
  ${table(items, [
    ["Queue", (queue) => queue.name],
    ["Messages", (queue) => queue.messages ?? "missing", "number"],
    ["Consumers", (queue) => queue.consumers, "number"],
  ])}`;

/** @param {import("../shell.js").Visit} visit */
export function queuesPage(visit) {
  const { service } = visit.query;
  /** @param {{ queues: any[] }} flow */
  const drawServices = (flow) => {
    const visibleQueues = flow.queues.filter(
      (queue) => !service || queue.service === service,
    );
    return html`${drawQueueTable(visibleQueues)}
      ${service && visibleQueues[0] ? html`<p>It is bound for <code>${visibleQueues[0].bindings.join(", ")}</code>.</p>` : nothing}`;
  };
  const groupsPath = `/dead-letters/groups${toQueryString({ consumer: service, status: "open" })}`;
  const parts = [
    { title: "", path: "/flow", draw: drawServices },
    service
      ? { title: "Dead letters by cause", path: groupsPath, draw: drawGroups }
      : { title: "All queues in RabbitMQ", path: "/queues", draw: drawDepths },
  ];
  return drawInParts(
    visit,
    `queues/${service}`,
    parts.map((part) => ({ ...part, load: () => api("GET", part.path), everyMs: 5_000 })),
    (sections) =>
      html`<h1>${service ? `The queue of ${service}` : "Queues"}</h1> ${sections}`,
  );
}
