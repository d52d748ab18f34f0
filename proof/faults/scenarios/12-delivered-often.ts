/**
 * Each event is delivered 100 times concurrently to three processes. Each consumer has one effect, even in a shared
 * database.
 */

import { OUTBOX } from "#backbone/operations";
import { messageOf } from "../../../mixins/amqp/message.ts";
import type { OutboxRow } from "../../../mixins/outbox/row.ts";
import { scenario } from "../lib/scenario.ts";

const TIMES = 100;
const EVENTS = 5;

export default scenario({
  row: 12,
  name: "delivered-often",
  fault: `One event is delivered ${TIMES} times at once, to three consumer processes.`,
  sharedDatabase: ["alpha", "beta"],
  async run(lab) {
    await lab.start("relay", { services: ["relay"] });
    const names = ["one", "two", "three"];
    await Promise.all(
      names.map((name) => lab.start(name, { services: ["alpha", "beta"] })),
    );
    await lab.events.writeMany(EVENTS);
    const rows = await lab
      .database("probe")
      .collection<OutboxRow>(OUTBOX)
      .find()
      .toArray();
    const since = performance.now();
    const copies = rows.flatMap((row) =>
      Array.from({ length: TIMES - 1 }, () => messageOf(row)),
    );
    const { channel, close } = await lab.channel();
    for (const { exchange, routingKey, content, options } of copies)
      channel.publish(exchange, routingKey, content, options);
    await channel.waitForConfirms();
    await close();
    await lab.mustBeQuiet(60_000);
    return {
      happened: `${rows.length} events, ${rows.length * TIMES} deliveries to each of two consumers with one database`,
      healedMs: performance.now() - since,
    };
  },
});
