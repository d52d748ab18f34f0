/**
 * RabbitMQ is frozen, so its sockets stay open but it doesn't respond. Writes must still succeed, and their events must
 * be published afterwards.
 */
import { setTimeout as delay } from "node:timers/promises";
import { TEST_NODE_SERVICES } from "../lib/lab.ts";
import {
  assertNoDeadLetters,
  assertStatuses,
  countUnpublishedRows,
  waitUntilPublished,
} from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";

/** How long RabbitMQ is frozen. It is long enough for the AMQP heartbeats to time out. */
const HANG_MS = 14_000;

export default scenario({
  row: 7,
  name: "broker-hung",
  fault: "RabbitMQ is frozen for 14 s under load.",
  async run(lab) {
    const node = await lab.start("all", {
      services: TEST_NODE_SERVICES,
    });
    const load = lab.startLoad(50, () => lab.rest.write(node.url));
    await delay(2_000);
    lab.servers.rabbit.hang();
    await delay(HANG_MS).finally(() => lab.servers.rabbit.wake());
    const wokenAt = performance.now();
    await load.stop();
    const unpublishedCount = await countUnpublishedRows(lab);
    await waitUntilPublished(lab, 30_000);
    const healedMs = performance.now() - wokenAt;
    assertStatuses(lab.rest.responses, [201]);
    await assertNoDeadLetters(lab);
    lab.expectWithin("gap after it woke", healedMs / 1_000, "s", { atMost: 15 });
    lab.expectWithin("exits of the process", node.exits.length, "", { atMost: 0 });
    return {
      happened: `every write was answered 201; ${unpublishedCount} events waited in the outbox`,
      healedMs,
    };
  },
});
