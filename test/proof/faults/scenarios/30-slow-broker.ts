/**
 * The relay sends as many unconfirmed messages as it may over a 64 kB/s link. It must not mistake the slow RabbitMQ for
 * a dead one and send them again.
 */
import { TcpProxy } from "#harness/proxy";
import { waitUntilPublished } from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";

const proxies: TcpProxy[] = [];
const ROW_COUNT = 1_200;

export default scenario({
  row: 30,
  name: "slow-broker",
  fault:
    "1,200 events must be sent to RabbitMQ at 64 kB/s, so its confirms arrive after their timeout.",
  deadlineMs: 240_000,
  startServers: async () => ({
    stop: async () => void (await Promise.all(proxies.map((proxy) => proxy.close()))),
  }),
  async run(lab) {
    const proxy = await TcpProxy.to(lab.world.env.AMQP_URL, 5672);
    proxies.push(proxy);
    const tap = await lab.tapWire();
    await lab.start("work", { services: ["alpha", "beta"] });
    await lab.start("relay", {
      services: ["relay"],
      // The lease is long, because a short one may expire on a busy machine, and the relay then resends all unconfirmed
      // messages.
      env: { AMQP_URL: proxy.through(lab.world.env.AMQP_URL), RELAY_LEASE_MS: "10000" },
    });
    proxy.slow({ bytesPerSecond: 64 * 1024 });
    const startedAt = performance.now();
    for (let n = 0; n < ROW_COUNT / 50; n++) await lab.events.writeMany(50);
    await waitUntilPublished(lab, 180_000);
    const healedMs = performance.now() - startedAt;
    const duplicates = await tap.countDuplicates();
    lab.expectWithin("sent again", duplicates, "messages", { atMost: ROW_COUNT / 10 });
    return {
      happened: `${ROW_COUNT} rows in ${(healedMs / 1_000).toFixed(0)} s, ${duplicates} of them sent again`,
      healedMs,
    };
  },
});
