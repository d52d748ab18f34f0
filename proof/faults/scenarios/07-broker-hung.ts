/** The broker hangs: its sockets stay open, and nothing comes back. */
import { setTimeout as delay } from "node:timers/promises";
import { ALL } from "../lib/lab.ts";
import {
  allPublished,
  noDeadLetters,
  onlyStatuses,
  unpublished,
} from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";

/** Long enough for heartbeats to detect the hang. */
const HANG_MS = 14_000;

export default scenario({
  row: 7,
  name: "broker-hung",
  fault: "RabbitMQ is frozen for 14 s under load.",
  async run(lab) {
    const node = await lab.start("all", {
      services: ALL,
    });
    const load = lab.load(50, () => lab.rest.write(node.url));
    await delay(2_000);
    lab.servers.rabbit.hang();
    await delay(HANG_MS).finally(() => lab.servers.rabbit.wake());
    const wokenAt = performance.now();
    await load.stop();
    const kept = await unpublished(lab);
    await allPublished(lab, 30_000);
    const healedMs = performance.now() - wokenAt;
    onlyStatuses(lab.rest.answers, [201]);
    await noDeadLetters(lab);
    lab.promise("gap after it woke", healedMs / 1_000, "s", { atMost: 15 });
    lab.promise("exits of the process", node.exits.length, "", { atMost: 0 });
    return {
      happened: `every write was answered 201; ${kept} events waited in the outbox`,
      healedMs,
    };
  },
});
