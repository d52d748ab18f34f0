/** Counts the members of the queues. A quorum queue gets them when it is declared, and keeps them when brokers join or leave. */
import type { ManagementApi } from "../amqp/management.ts";
import type { Symptom } from "./watch.ts";

/** The fewest with which a queue survives the loss of one. */
const WANTED = 3;

export interface Membership {
  /** How many members of the cluster run. */
  brokers: number;
  queues: readonly { name: string; members?: string[]; online?: string[] }[];
}

/** Needs only the tag `management`, which may not list the nodes, but sees the running ones in the state of its vhosts. */
export async function readMembership(api: ManagementApi): Promise<Membership> {
  const vhosts = await api.get<{ name: string; cluster_state?: object }[]>(["vhosts"]);
  const own = vhosts?.find(({ name }) => name === api.vhost);
  const brokers = Object.keys(own?.cluster_state ?? {}).length;
  const queues =
    brokers > 1 &&
    (await api.get<Membership["queues"]>(["queues", api.vhost], "name,members,online"));
  return { brokers, queues: queues || [] };
}

/** @param names of the installation's queues */
export function findReplicaSymptoms(
  { brokers, queues }: Membership,
  names: readonly string[],
): Symptom[] {
  const own = queues.filter(({ name }) => names.includes(name));
  const count = (list: readonly string[] | undefined): number => list?.length ?? WANTED;
  const short = own.filter(({ members }) => count(members) < WANTED);
  const partly = own.filter(({ online }) => count(online) < WANTED);
  const symptom = { code: "too_few_replicas", subject: "rabbitmq" } as const;
  if (short.length > 0) {
    const fewest = Math.min(...short.map(({ members }) => count(members)));
    const grow = "for each broker, run rabbitmq-queues grow <its node name> all";
    return [
      {
        ...symptom,
        patience: 0,
        message: `${short.length} of ${own.length} queues have fewer than ${WANTED} members, some only ${fewest}, so the loss of one broker can stop them`,
        remedy: brokers < WANTED ? `run ${WANTED} brokers, and then, ${grow}` : grow,
      },
    ];
  }
  if (partly.length === 0) return [];
  return [
    {
      ...symptom,
      message: `${partly.length} of ${own.length} queues have a member that is down or cut off, so the loss of another one stops them`,
      remedy:
        "start the broker that is missing; if its data are lost, run rabbitmqctl forget_cluster_node <its node name> before you replace it",
    },
  ];
}
