/** Purges the product's RabbitMQ queues, so that messages don't pile up during a benchmark that runs no consumers. */
import amqp from "amqplib";
import { buildTopology } from "#backbone/operations";
import type { World } from "#harness/cluster";
import { createRegistry } from "#shared/domain/registry";
import { contracts } from "../../../../services/contracts.ts";

export interface Queues {
  purge: () => Promise<void>;
  close: () => Promise<void>;
}

/**
 * Connects to RabbitMQ, to purge the consumers' queues. Call `purge` only after a node has started, because the node
 * creates the queues.
 */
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
