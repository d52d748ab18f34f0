/** Counts the members of the queues. A quorum queue gets them when it is declared, and keeps them when brokers join or leave. */
import type { ManagementApi } from "../amqp/management.ts";
import type { Symptom } from "./watch.ts";

/** The fewest with which a queue survives the loss of one. */
const WANTED = 3;

export interface Membership {
  /** The members of the cluster, running or not. */
  brokers: readonly string[];
  queues: readonly { name: string; members?: string[]; online?: string[] }[];
}

/** Needs only the tag `management`, which may not list the nodes, but sees them in the state of its vhosts. */
export async function readMembership(api: ManagementApi): Promise<Membership> {
  const vhosts = await api.get<{ name: string; cluster_state?: object }[]>(["vhosts"]);
  const own = vhosts?.find(({ name }) => name === api.vhost);
  const brokers = Object.keys(own?.cluster_state ?? {});
  const queues =
    brokers.length > 1 &&
    (await api.get<Membership["queues"]>(["queues", api.vhost], "name,members,online"));
  return { brokers, queues: queues || [] };
}

/** @param names of the installation's queues */
export function findReplicaSymptoms(
  { brokers, queues }: Membership,
  names: readonly string[],
): Symptom[] {
  const wanted = Math.min(WANTED, brokers.length);
  const own = queues.filter(({ name }) => names.includes(name));
  const findShort = (list: "members" | "online"): string | undefined => {
    const counts = own.flatMap(({ name, [list]: members }) => {
      const count = members?.filter((one) => brokers.includes(one)).length ?? wanted;
      return count < wanted ? { name, count } : [];
    });
    const [least] = counts.sort((a, b) => a.count - b.count);
    return (
      least &&
      `${counts.length} of ${own.length} queues have fewer than ${wanted} ${list === "online" ? "running members" : list} (${least.name} has ${least.count})`
    );
  };
  const symptom = { code: "too_few_replicas", subject: "rabbitmq" } as const;
  const short = findShort("members");
  if (short)
    return [
      {
        ...symptom,
        patience: 0,
        message: `${short}, so the loss of one broker can stop them`,
        remedy: "for each broker, run rabbitmq-queues grow <its node name> all",
      },
    ];
  const down = findShort("online");
  if (!down) return [];
  const remedy = "start the broker that is down, or replace it";
  return [
    { ...symptom, message: `${down}, because a broker is down or cut off`, remedy },
  ];
}
