/** A full publish window crosses a 64 kB/s link. A slow broker must not be mistaken for a dead one and cause resends. */
import { TcpProxy } from "../../world/proxy.ts";
import { allPublished } from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";

const proxies: TcpProxy[] = [];
const ROWS = 1_200;

export default scenario({
  row: 30,
  name: "slow-broker",
  fault:
    "1,200 events must be sent to RabbitMQ at 64 kB/s, so its confirms arrive after their timeout.",
  deadlineMs: 240_000,
  own: async () => ({
    stop: async () => void (await Promise.all(proxies.map((proxy) => proxy.close()))),
  }),
  async run(lab) {
    const proxy = await TcpProxy.to(lab.world.env.AMQP_URL, 5672);
    proxies.push(proxy);
    const wire = await lab.tapWire();
    await lab.start("work", { services: ["alpha", "beta"] });
    await lab.start("relay", {
      services: ["relay"],
      // The lab's short lease may lapse on a busy machine, and each new term sends the window again.
      env: { AMQP_URL: proxy.through(lab.world.env.AMQP_URL), RELAY_LEASE_MS: "10000" },
    });
    proxy.slow({ bytesPerSecond: 64 * 1024 });
    const since = performance.now();
    for (let n = 0; n < ROWS / 50; n++) await lab.events.writeMany(50);
    await allPublished(lab, 180_000);
    const healedMs = performance.now() - since;
    const duplicates = await wire.duplicates();
    lab.promise("sent again", duplicates, "messages", { atMost: ROWS / 10 });
    return {
      happened: `${ROWS} rows in ${(healedMs / 1_000).toFixed(0)} s, ${duplicates} of them sent again`,
      healedMs,
    };
  },
});
