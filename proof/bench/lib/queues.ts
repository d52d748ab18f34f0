/** The product's queues, emptied while something else is measured. */
import amqp from "amqplib";
import { buildTopology } from "#backbone/operations";
import { createRegistry } from "#shared/domain/registry";
import { contracts } from "../../../services/contracts.ts";
import type { World } from "../../world/cluster.ts";

export interface Queues {
  purge: () => Promise<void>;
  close: () => Promise<void>;
}

/** The queues exist only after a node has started. */
export async function openQueues({ env }: World): Promise<Queues> {
  const names = buildTopology(createRegistry(contracts)).queues.map(({ name }) => name);
  const connection = await amqp.connect(env.AMQP_URL, { noDelay: true });
  const channel = await connection.createChannel();
  return {
    purge: async () =>
      void (await Promise.all(
        names
          .filter((name) => name.endsWith(".q"))
          .map((name) => channel.purgeQueue(name)),
      )),
    close: () => connection.close(),
  };
}
