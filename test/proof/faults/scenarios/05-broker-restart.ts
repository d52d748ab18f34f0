/**
 * RabbitMQ is killed under load, and the relay is killed while RabbitMQ is down. Both are then restarted, and no write
 * may have failed.
 */
import { waitFor } from "#harness/waits";
import { RELAY_WITHOUT_SWEEPS } from "../lib/lab.ts";
import { scenario } from "../lib/scenario.ts";

const WRITES_PER_SECOND = 25;

export default scenario({
  row: 5,
  name: "broker-restart",
  fault:
    "RabbitMQ is killed under load and started again. The relay is killed in between.",
  short: "beside",
  async run(lab) {
    const gateway = await lab.start("front", { services: ["gateway", "probe"] });
    const relay = await lab.start("relay", RELAY_WITHOUT_SWEEPS);
    await lab.start("work", { services: ["alpha", "beta"] });
    const load = lab.startLoad(WRITES_PER_SECOND, () => lab.rest.write(gateway.url));
    await waitFor(() => lab.rest.responses.length > WRITES_PER_SECOND, {
      deadlineMs: 20_000,
      message: "the first effects",
    });
    await lab.servers.rabbit.kill();
    const downAt = performance.now();
    await waitFor(() => performance.now() - downAt > 2_000, {
      deadlineMs: 20_000,
      message: "writes without a broker",
    });
    await lab.checkResumeToken();
    await relay.kill();
    const restarts = Promise.all([lab.servers.rabbit.start(), relay.start("")]);
    await restarts;
    const upAt = performance.now();
    await load.stop();
    await lab.requireQuiet(60_000);
    const healedMs = performance.now() - upAt;
    const failedCount = lab.rest.responses.filter(({ status }) => status !== 201).length;
    lab.expectWithin("answers other than 201", failedCount, "requests", { atMost: 0 });
    lab.expectWithin("drained", healedMs / 1_000, "s", { atMost: 30 });
    const downSeconds = ((upAt - downAt) / 1_000).toFixed(1);
    return {
      happened: `${downSeconds} s without a broker, ${lab.rest.responses.length} requests, ${failedCount === 0 ? "all" : "not all"} of them 201`,
      healedMs,
    };
  },
});
