/** The queues of all services, or of the one in `?service=` with its bindings and dead letters. */
import { api, queryOf } from "../client.js";
import { html, nothing } from "../lit-html.js";
import { inParts } from "../parts.js";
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
export function queues(visit) {
  const { service } = visit.query;
  /** @param {{ queues: any[] }} flow */
  const drawServices = (flow) => {
    const shown = flow.queues.filter((one) => !service || one.service === service);
    return html`${drawQueueTable(shown)}
      ${service && shown[0] ? html`<p>It is bound for <code>${shown[0].bindings.join(", ")}</code>.</p>` : nothing}`;
  };
  const letters = `/dead-letters/groups${queryOf({ consumer: service, status: "open" })}`;
  const parts = [
    { title: "", path: "/flow", draw: drawServices },
    service
      ? { title: "Dead letters by cause", path: letters, draw: drawGroups }
      : { title: "All queues in RabbitMQ", path: "/queues", draw: drawDepths },
  ];
  return inParts(
    visit,
    `queues/${service}`,
    parts.map((one) => ({ ...one, load: () => api("GET", one.path), everyMs: 5_000 })),
    (sections) =>
      html`<h1>${service ? `The queue of ${service}` : "Queues"}</h1> ${sections}`,
  );
}
