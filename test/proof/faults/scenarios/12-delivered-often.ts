/**
 * Each event is delivered 100 times concurrently to three processes. It must take effect exactly once in each consumer,
 * even though the two consumers share a database.
 */

import { OUTBOX } from "#backbone/operations";
import { toAmqpMessage } from "../../../../mixins/base/amqp/message.ts";
import type { OutboxRow } from "../../../../mixins/outbox/row.ts";
import { scenario } from "../lib/scenario.ts";

const DELIVERY_COUNT = 100;
const EVENT_COUNT = 5;

export default scenario({
  row: 12,
  name: "delivered-often",
  fault: `One event is delivered ${DELIVERY_COUNT} times at once, to three consumer processes.`,
  sharedDatabase: ["alpha", "beta"],
  async run(lab) {
    await lab.start("relay", { services: ["relay"] });
    const names = ["one", "two", "three"];
    await Promise.all(
      names.map((name) => lab.start(name, { services: ["alpha", "beta"] })),
    );
    await lab.events.writeMany(EVENT_COUNT);
    const rows = await lab
      .database("probe")
      .collection<OutboxRow>(OUTBOX)
      .find()
      .toArray();
    const startedAt = performance.now();
    const copies = rows.flatMap((row) =>
      Array.from({ length: DELIVERY_COUNT - 1 }, () => toAmqpMessage(row)),
    );
    const { openChannel: channel, close } = await lab.openChannel();
    for (const { exchange, routingKey, content, options } of copies)
      channel.publish(exchange, routingKey, content, options);
    await channel.waitForConfirms();
    await close();
    await lab.requireQuiet(60_000);
    return {
      happened: `${rows.length} events, ${rows.length * DELIVERY_COUNT} deliveries to each of two consumers with one database`,
      healedMs: performance.now() - startedAt,
    };
  },
});
