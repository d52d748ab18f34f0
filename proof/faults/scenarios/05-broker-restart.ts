/** The broker is killed under load, the relay is killed while it is away, and both come back. */
import { waitFor } from "../../world/waits.ts";
import { RELAY_WITHOUT_CHECK } from "../lib/lab.ts";
import { scenario } from "../lib/scenario.ts";

const PER_SECOND = 25;

export default scenario({
  row: 5,
  name: "broker-restart",
  fault:
    "RabbitMQ is killed under load and started again. The relay is killed in between.",
  short: "beside",
  async run(lab) {
    const front = await lab.start("front", { services: ["gateway", "probe"] });
    const relay = await lab.start("relay", RELAY_WITHOUT_CHECK);
    await lab.start("work", { services: ["alpha", "beta"] });
    const load = lab.load(PER_SECOND, () => lab.rest.write(front.url));
    await waitFor(() => lab.rest.answers.length > PER_SECOND, {
      deadlineMs: 20_000,
      message: "the first effects",
    });
    await lab.servers.rabbit.kill();
    const downAt = performance.now();
    await waitFor(() => performance.now() - downAt > 2_000, {
      deadlineMs: 20_000,
      message: "writes without a broker",
    });
    await lab.checkToken();
    await relay.kill();
    const up = Promise.all([lab.servers.rabbit.start(), relay.start("")]);
    await up;
    const upAt = performance.now();
    await load.stop();
    await lab.mustBeQuiet(60_000);
    const healedMs = performance.now() - upAt;
    const refused = lab.rest.answers.filter(({ status }) => status !== 201).length;
    lab.promise("answers other than 201", refused, "requests", { atMost: 0 });
    lab.promise("drained", healedMs / 1_000, "s", { atMost: 30 });
    const away = ((upAt - downAt) / 1_000).toFixed(1);
    return {
      happened: `${away} s without a broker, ${lab.rest.answers.length} requests, ${refused === 0 ? "all" : "not all"} of them 201`,
      healedMs,
    };
  },
});
