/** The private RabbitMQ of `npm start` stops serving without exiting, as it sometimes does after a full disk. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { Rest } from "#harness/product";
import { waitFor } from "#harness/waits";
import { findRabbit } from "../../../../cli/servers/rabbitmq-binary.ts";
import { findRabbitmqctl } from "../../../../cli/servers/rabbitmq-program.ts";
import { runProgram } from "../../../../cli/system/processes.ts";
import { createFixture } from "../lib/fixture.ts";
import { scenario } from "../lib/scenario.ts";
import { BIN_DIR } from "../lib/servers.ts";
import { StartedProduct } from "../lib/started-product.ts";

const product = new StartedProduct();

export default scenario({
  row: 53,
  name: "broker-stalled",
  fault:
    "Under load, the RabbitMQ of `npm start` stops serving, but its process stays alive.",
  domain: "product",
  alone: "it starts the whole product itself",
  deadlineMs: 420_000,
  approximation:
    "A full disk leaves RabbitMQ in this state only now and then, so the test causes it with `rabbitmqctl stop_app`.",
  startServers: (dataDir) => product.start(join(dataDir, "broker-stalled")),
  async run(lab) {
    const { url, pids } = product.readRunFile();
    const resident = lab.addResident(await createFixture(new Rest(url)), () => url);
    await delay(2_000);
    await stopRabbitApp(pids.rabbitmq as number);
    const stoppedAt = performance.now();
    await waitFor(
      async () =>
        product.readRunFile().pids.rabbitmq !== pids.rabbitmq && product.isReady(),
      { deadlineMs: 240_000, message: "a restarted RabbitMQ", everyMs: 500 },
    );
    const healedMs = performance.now() - stoppedAt;
    lab.expectWithin("ready again", healedMs / 1_000, "s", { atLeast: 110, atMost: 180 });
    const wasMongoRestarted = product.readRunFile().pids.mongod !== pids.mongod;
    lab.expectWithin("restarts of MongoDB", Number(wasMongoRestarted), "", { atMost: 0 });
    return {
      happened: `the supervisor restarted RabbitMQ; ${resident.summary}`,
      healedMs,
    };
  },
});

/** Runs `rabbitmqctl stop_app` with the server's own environment, which has its name, cookie and ports. */
async function stopRabbitApp(pid: number): Promise<void> {
  const variables = readFileSync(`/proc/${pid}/environ`, "utf8").split("\0");
  const env = Object.fromEntries(
    variables.map((variable) => variable.split(/=(.*)/s, 2)),
  );
  const file = findRabbitmqctl(await findRabbit(BIN_DIR));
  const { code, output } = await runProgram(file, ["stop_app"], { env });
  if (code !== 0) throw new Error(`rabbitmqctl stop_app: ${output}`);
}
