/** `queues`: depth and consumers of every queue. */
import { isParkedQueue, needsConsumer } from "../../amqp/names.ts";
import type { QueueDepth as Queue } from "../../amqp/queue-depths.ts";
import type { Arguments, CommandDef } from "./command.ts";
import type { Pause } from "./pauses.ts";
import { table } from "./table.ts";

export const queues: CommandDef = {
  command: "queues [service]",
  description:
    "Messages and consumers of each queue. Queues with messages or without a consumer are marked.",
  example: "queues search",
  options: [{ option: "--busy", description: "Only queues that hold messages" }],
  words: async (before, ask) => {
    if (before.length > 0) return [];
    const { items }: { items: Queue[] } = await ask("queues");
    return [...new Set(items.map(({ name }) => serviceIn(name)))];
  },
  async run(ask, args) {
    const data: { items: Queue[] } = await ask("queues");
    const items = data.items.filter((queue) => wanted(queue, args));
    const { items: pauses }: { items: Pause[] } = await ask("pauses").catch(() => ({
      items: [],
    }));
    const isPaused = ({ name }: Queue): boolean =>
      name.endsWith(".q") &&
      pauses.some((one) => !one.kind && one.service === serviceIn(name));
    const text = table(items, [
      { title: "queue", value: (queue) => queue.name, whole: true },
      { title: "messages", value: (queue) => queue.messages, right: true },
      { title: "consumers", value: (queue) => queue.consumers, right: true },
      { title: "remark", value: (queue) => (isPaused(queue) ? "paused" : remark(queue)) },
    ]);
    return { data: { items }, text };
  },
};

/** The name may begin with a prefix. */
const serviceIn = (queue: string): string => {
  const words = queue.split(".");
  return (
    words[words.findLastIndex((word) => ["q", "dlq", "retry"].includes(word)) - 1] ??
    queue
  );
};

const wanted = (queue: Queue, { service, options }: Arguments): boolean =>
  (service === undefined || serviceIn(queue.name) === String(service)) &&
  (!options.busy || (queue.messages ?? 0) > 0);

function remark({ name, messages, consumers }: Queue): string {
  if (messages === null) return "does not exist";
  if (isParkedQueue(name))
    return messages > 0 ? "dead letters that could not be archived" : "";
  if (consumers === 0 && needsConsumer(name))
    return messages > 0 ? "no consumer, and it grows" : "nobody consumes";
  return "";
}
