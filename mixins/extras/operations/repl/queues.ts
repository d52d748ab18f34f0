/** The REPL command `queues`, which shows the number of messages and consumers of each queue. */
import { isParkedQueue, needsConsumer } from "../../../base/amqp/names.ts";
import type { QueueDepth as Queue } from "../../../base/amqp/queue-depths.ts";
import type { Arguments, CommandDef } from "./command.ts";
import type { Pause } from "./pauses.ts";
import { formatTable } from "./table.ts";

export const queues: CommandDef = {
  command: "queues [service]",
  description:
    "Messages and consumers of each queue. Queues with messages or without a consumer are marked.",
  example: "queues search",
  options: [{ option: "--busy", description: "Only queues that hold messages" }],
  words: async (before, ask) => {
    if (before.length > 0) return [];
    const { items }: { items: Queue[] } = await ask("queues");
    return [...new Set(items.map(({ name }) => parseServiceName(name)))];
  },
  async run(ask, args) {
    const data: { items: Queue[] } = await ask("queues");
    const items = data.items.filter((queue) => matchesArguments(queue, args));
    const { items: pauses }: { items: Pause[] } = await ask("pauses").catch(() => ({
      items: [],
    }));
    const isPaused = ({ name }: Queue): boolean =>
      name.endsWith(".q") &&
      pauses.some((pause) => !pause.kind && pause.service === parseServiceName(name));
    const text = formatTable(items, [
      { title: "queue", value: (queue) => queue.name, whole: true },
      { title: "messages", value: (queue) => queue.messages, right: true },
      { title: "consumers", value: (queue) => queue.consumers, right: true },
      {
        title: "remark",
        value: (queue) => (isPaused(queue) ? "paused" : describeQueue(queue)),
      },
    ]);
    const hint = items.some(({ name }) => name.endsWith(".dlq"))
      ? "\nDead letters move from a .dlq queue into MongoDB. `monitor` counts the open ones."
      : "";
    return { data: { items }, text: text + hint };
  },
};

/**
 * Returns the service that a queue belongs to. That is the word before `q`, `dlq` or `retry`, because the queue's name
 * may have a prefix, as in `shop.shipping.dlq`.
 */
const parseServiceName = (queue: string): string => {
  const words = queue.split(".");
  return (
    words[words.findLastIndex((word) => ["q", "dlq", "retry"].includes(word)) - 1] ??
    queue
  );
};

const matchesArguments = (queue: Queue, { service, options }: Arguments): boolean =>
  (service === undefined || parseServiceName(queue.name) === String(service)) &&
  (!options.busy || (queue.messages ?? 0) > 0);

function describeQueue({ name, messages, consumers }: Queue): string {
  if (messages === null) return "does not exist";
  if (isParkedQueue(name))
    return messages > 0 ? "dead letters that could not be archived" : "";
  if (consumers === 0 && needsConsumer(name))
    return messages > 0 ? "no consumer, and it grows" : "nobody consumes";
  return "";
}
