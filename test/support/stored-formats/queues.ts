/** Copies the durable queues of a vhost out and in: arguments, bindings and messages. */
import amqp, { type ConfirmChannel, type Options } from "amqplib";
import { management } from "../../../proof/world/servers.ts";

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

export async function topologyAt(
  amqpUrl: string,
): Promise<Omit<StoredQueues, "messages">> {
  const vhost = new URL(amqpUrl).pathname;
  const queues: StoredQueues["queues"] = await management(
    "GET",
    `/api/queues${vhost}?columns=name,arguments,durable`,
  );
  const bindings: StoredQueues["bindings"] = await management(
    "GET",
    `/api/bindings${vhost}?columns=source,destination,routing_key`,
  );
  return {
    // The transporter's queues hold nothing that has to last.
    queues: queues.filter(({ name }) => !name.startsWith("MOL")),
    // Those of the default exchange exist by themselves.
    bindings: bindings.filter(({ source }) => source !== ""),
  };
}

/** Empties the queues. */
export async function takeMessages(amqpUrl: string): Promise<StoredMessage[]> {
  const { queues } = await topologyAt(amqpUrl);
  return withChannel(amqpUrl, async (channel) => {
    const messages: StoredMessage[] = [];
    for (const { name: queue } of queues)
      for (;;) {
        const got = await channel.get(queue, { noAck: true });
        if (!got) break;
        const { content, properties } = got;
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
