/** Finds nodes that can't reach MongoDB or RabbitMQ, although the relay's node can. */
import type { ServiceBroker } from "moleculer";
import { normalizeServiceName } from "../contracts/schema/checked-action.ts";
import type { NodeReport } from "../installation/reports.ts";
import type { Symptom } from "./symptom-tracker.ts";

/**
 * How many periods of the relay's lease a node must be cut off before it is reported. Every node writes its report
 * twice in this time, so after a general outage, it has time to report that it is connected again.
 */
const CUT_OFF_GRACE = 4;

/**
 * Returns a symptom for each node that can't reach a server. A node reports a lost RabbitMQ connection itself. A lost
 * MongoDB connection shows only in that the node's report has expired (`isRunning` is false), although Moleculer still
 * sees the node.
 */
export const findNodeSymptoms = (reports: readonly NodeReport[]): Symptom[] =>
  reports.flatMap(({ node, isRunning, lacksRabbitmq }) => {
    if (isRunning && !lacksRabbitmq) return [];
    const server = isRunning ? "RabbitMQ" : "MongoDB";
    return {
      code: "node_cut_off",
      subject: node,
      gracePeriods: CUT_OFF_GRACE,
      message: `The node ${node} runs, but does not reach ${server}`,
      remedy: `restore its network to ${server}, or stop it; its log has the error`,
    };
  });

/**
 * Returns the other nodes that run the service but write no reports to MongoDB, as nodes before release 1.3.0 do. They
 * are found in Moleculer's registry.
 */
export function listUnreportingNodes(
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
        services?.some((entry) => normalizeServiceName({ name: entry.name }) === service),
    )
    .map(({ id }) => id);
}
