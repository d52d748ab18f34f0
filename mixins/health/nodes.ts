/** Finds nodes that lack a server which the relay's node reaches. */
import type { ServiceBroker } from "moleculer";
import { normalizeServiceName } from "../contracts/schema/checked-action.ts";
import type { NodeReport } from "../installation/reports.ts";
import type { Symptom } from "./watch.ts";

/** Every node writes twice within this many leases, so none is named for an outage that all have had. */
const PATIENCE = 4;

/** A node without MongoDB can't say so. Its report has run out, although the transporter still hears of it. */
export const findNodeSymptoms = (reports: readonly NodeReport[]): Symptom[] =>
  reports.flatMap(({ node, isRunning, lacksRabbitmq }) => {
    if (isRunning && !lacksRabbitmq) return [];
    const server = isRunning ? "RabbitMQ" : "MongoDB";
    return {
      code: "node_cut_off",
      subject: node,
      patience: PATIENCE,
      message: `The node ${node} runs, but does not reach ${server}`,
      remedy: `restore its network to ${server}, or stop it; its log has the error`,
    };
  });

/** The nodes that run the service without reporting, as those before 1.3.0 do. Only the transporter knows of them. */
export function listSilentNodes(
  broker: ServiceBroker,
  reports: readonly NodeReport[],
  service: string,
): string[] {
  return broker.registry
    .getNodeList({ onlyAvailable: true, withServices: true })
    .filter(({ instanceID }) => !reports.some(({ _id }) => _id === instanceID))
    .filter(
      ({ local, services }) =>
        !local &&
        services?.some((one) => normalizeServiceName({ name: one.name }) === service),
    )
    .map(({ id }) => id);
}
