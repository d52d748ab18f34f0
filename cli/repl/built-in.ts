/** Adapts the commands that come with Moleculer's REPL to Residents. */
import type { REPLEval, REPLServer } from "node:repl";
import type { ServiceBroker } from "moleculer";
import { getField } from "#backbone/basics";

type Registry = ServiceBroker["registry"];

/**
 * Returns a registry in which each action's `params` are keyed by the parameters' names. The command `actions` prints
 * those keys, which in a JSON schema would be `type` and `properties`. The broker's own registry stays as it is,
 * because `$node.actions` returns the whole schemas.
 */
export function withParameterNames(registry: Registry): Registry {
  const getActionList: Registry["getActionList"] = (options) =>
    registry.getActionList(options).map((item) => {
      const schema = item.action?.params;
      if (getField(schema, "type") !== "object") return item;
      const params = getField(schema, "properties") ?? schema;
      return { ...item, action: { ...item.action, params } } as typeof item;
    });
  return Object.assign(Object.create(registry), { getActionList });
}

/** Returns what a user must know after a line that is about Moleculer's events, and otherwise undefined. */
export function findEventHint(broker: ServiceBroker, line: string): string | undefined {
  const [command = "", eventType = ""] = line
    .trim()
    .replace(/^listener\s+add\b/, "listener")
    .split(/\s+/);
  if (command === "events")
    return "These are Moleculer's own events. `event-types` lists the events that go through the outbox and RabbitMQ, such as ticket.created.";
  if (!broker.backbone.registry.event(eventType)) return undefined;
  if (command === "listener")
    return `This listener gets nothing: ${eventType} goes through the outbox and RabbitMQ. \`LOG_LEVEL=debug npm run dev\` shows each such event.`;
  return ["emit", "broadcast"].includes(command)
    ? `No consumer gets this: ${eventType} goes through the outbox and RabbitMQ. Use \`call\` with the action that publishes it.`
    : undefined;
}

/** Makes the command `metrics` say where the figures are, instead of showing only those of the REPL's own node. */
export function redirectMetrics(
  server: REPLServer,
  url = "/metrics on METRICS_PORT",
): void {
  const evaluate = server.eval.bind(server);
  const evaluateOthers: REPLEval = (line, ...rest) => {
    if (!/^\s*metrics(\s|$)/.test(line)) return evaluate(line, ...rest);
    console.log(
      `\`monitor\` shows the waiting events, dead letters and handling times of all nodes together.\nEach node serves its metrics for Prometheus, for example at ${url}`,
    );
    evaluate("", ...rest);
  };
  Object.assign(server, { eval: evaluateOthers });
}
