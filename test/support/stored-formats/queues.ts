/** Dumps and restores the durable queues of a vhost, with their arguments, bindings and messages. */
import amqp, { type ConfirmChannel, type Options } from "amqplib";
import { callManagementApi } from "#harness/servers";

export interface StoredMessage {
  queue: string;
  content: string;
  properties: Options.Publish;
}

export interface StoredQueues {
  queues: { name: string; arguments: object }[];
  bindings: { source: string; destination: string; routing_key: string }[];
  messages: StoredMessage[];
}

export async function withChannel<T>(
  amqpUrl: string,
  work: (channel: ConfirmChannel) => Promise<T>,
): Promise<T> {
  const connection = await amqp.connect(amqpUrl);
  try {
    return await work(await connection.createConfirmChannel());
  } finally {
    await connection.close();
  }
}

export async function readTopology(
  amqpUrl: string,
): Promise<Omit<StoredQueues, "messages">> {
  const vhost = new URL(amqpUrl).pathname;
  const queues: StoredQueues["queues"] = await callManagementApi(
    "GET",
    `/api/queues${vhost}?columns=name,arguments,durable`,
  );
  const bindings: StoredQueues["bindings"] = await callManagementApi(
    "GET",
    `/api/bindings${vhost}?columns=source,destination,routing_key`,
  );
  return {
    // Skips the queues of Moleculer's transporter, because they hold nothing durable.
    queues: queues.filter(({ name }) => !name.startsWith("MOL")),
    // Skips the bindings of the default exchange, because RabbitMQ creates them automatically.
    bindings: bindings.filter(({ source }) => source !== ""),
  };
}

/** Removes all messages from the queues, and returns them. */
export async function takeMessages(amqpUrl: string): Promise<StoredMessage[]> {
  const { queues } = await readTopology(amqpUrl);
  return withChannel(amqpUrl, async (channel) => {
    const messages: StoredMessage[] = [];
    for (const { name: queue } of queues)
      for (;;) {
        const message = await channel.get(queue, { noAck: true });
        if (!message) break;
        const { content, properties } = message;
        messages.push({ queue, content: content.toString(), properties });
      }
    return messages;
  });
}

export const declareQueues = (amqpUrl: string, stored: StoredQueues): Promise<void> =>
  withChannel(amqpUrl, async (channel) => {
    for (const queue of stored.queues)
      await channel.assertQueue(queue.name, { arguments: queue.arguments });
    for (const { source, destination, routing_key } of stored.bindings) {
      await channel.assertExchange(source, "topic");
      await channel.bindQueue(destination, source, routing_key);
    }
  });

export const putMessages = (
  amqpUrl: string,
  messages: readonly StoredMessage[],
): Promise<void> =>
  withChannel(amqpUrl, async (channel) => {
    for (const { queue, content, properties } of messages)
      channel.sendToQueue(queue, Buffer.from(content), properties);
    await channel.waitForConfirms();
  });
