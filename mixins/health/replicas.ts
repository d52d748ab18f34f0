/**
 * Checks that each queue has enough replicas (members) in a RabbitMQ cluster. A quorum queue gets its members when it
 * is declared, and they don't change when brokers join or leave. So a queue can have too few even in a large cluster.
 */
import type { ManagementApi } from "../base/amqp/management.ts";
import type { Symptom } from "./symptom-tracker.ts";

/** The smallest number of members with which a quorum queue survives the loss of one broker. */
const MIN_REPLICAS = 3;

export interface QueueMembership {
  /** The number of running brokers in the RabbitMQ cluster. */
  brokers: number;
  queues: readonly { name: string; members?: string[]; online?: string[] }[];
}

/**
 * Reads the number of brokers and each queue's members from RabbitMQ's management API. The brokers are counted in the
 * vhost's `cluster_state`, because a user who has only the tag `management` may not list the nodes.
 */
export async function readMembership(api: ManagementApi): Promise<QueueMembership> {
  const vhosts = await api.get<{ name: string; cluster_state?: object }[]>(["vhosts"]);
  const vhost = vhosts?.find(({ name }) => name === api.vhost);
  const brokers = Object.keys(vhost?.cluster_state ?? {}).length;
  const queues =
    brokers > 1 &&
    (await api.get<QueueMembership["queues"]>(
      ["queues", api.vhost],
      "name,members,online",
    ));
  return { brokers, queues: queues || [] };
}

/**
 * Returns a symptom if some of the application's queues have fewer than three members, or fewer than three running
 * members.
 * @param names the names of the application's queues
 */
export function findReplicaSymptoms(
  { brokers, queues }: QueueMembership,
  names: readonly string[],
): Symptom[] {
  const ownQueues = queues.filter(({ name }) => names.includes(name));
  const countMembers = (list: readonly string[] | undefined): number =>
    list?.length ?? MIN_REPLICAS;
  const underReplicated = ownQueues.filter(
    ({ members }) => countMembers(members) < MIN_REPLICAS,
  );
  const withOfflineMember = ownQueues.filter(
    ({ online }) => countMembers(online) < MIN_REPLICAS,
  );
  const symptom = { code: "too_few_replicas", subject: "rabbitmq" } as const;
  if (underReplicated.length > 0) {
    const minMembers = Math.min(
      ...underReplicated.map(({ members }) => countMembers(members)),
    );
    const growRemedy = "for each broker, run rabbitmq-queues grow <its node name> all";
    return [
      {
        ...symptom,
        gracePeriods: 0,
        message: `${underReplicated.length} of ${ownQueues.length} queues have fewer than ${MIN_REPLICAS} members, some only ${minMembers}, so the loss of one broker can stop them`,
        remedy:
          brokers < MIN_REPLICAS
            ? `run ${MIN_REPLICAS} brokers, and then, ${growRemedy}`
            : growRemedy,
      },
    ];
  }
  if (withOfflineMember.length === 0) return [];
  return [
    {
      ...symptom,
      message: `${withOfflineMember.length} of ${ownQueues.length} queues have a member that is down or cut off, so the loss of another one stops them`,
      remedy:
        "start the broker that is missing; if its data are lost, run rabbitmqctl forget_cluster_node <its node name> before you replace it",
    },
  ];
}
