/**
 * Tests `npm run dev`. Only the files' modification times are changed, so other tests can use the files at the same
 * time.
 */
import { utimesSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import { npmStart } from "#harness/npm-start";
import { ADMIN, Rest } from "#harness/product";
import { ROOT } from "#harness/root";
import { setUp } from "../../support/fixtures/set-up.ts";

const START_MS = 180_000;
const save = (path: string): void => utimesSync(join(ROOT, path), new Date(), new Date());

const dev = await setUp(async (defer) => {
  const dev = npmStart(
    { LOG_LEVEL: "debug", ADMIN_PASSWORD: ADMIN.password },
    undefined,
    ["--watch"],
  );
  defer(() => dev.dispose());
  await dev.said("Ctrl-C stops it", START_MS);
  return dev;
});

it("the terminal shows each published and handled event, and the stack of a failed handler once", async () => {
  const rest = new Rest(dev.run().url);
  await rest
    .as(await rest.admin())
    .post("/ops/checkups", { greet: "nobody@example.com" });
  await dev.said(/Relay: checkup\.started \S+, published/);
  await dev.said(/analytics: \S+ \S+, handled/);
  await dev.said(/failed at attempt 1 \(\w+ at \S+: \w/);
  await dev.said("failed at attempt 3");
  expect(dev.output().match(/WARN .*\n.* {4}at /g)).toHaveLength(1);
});

it("a change in the portal rebuilds it without restarting the node", async () => {
  const before = dev.run()?.pids;
  save("portal/theme.css");
  await dev.said("portal: built");
  expect(dev.run()?.pids).toEqual(before);
});

it("a change in a service restarts the node, but not MongoDB or RabbitMQ", async () => {
  const { nodes, ...servers } = dev.run()?.pids ?? {};
  save("services/tickets/tickets.service.ts");
  await dev.said("ready again", START_MS);
  expect(dev.run()?.pids).toEqual({ ...servers, nodes: [expect.any(Number)] });
  expect(dev.run()?.pids.nodes).not.toEqual(nodes);
});

it("SIGTERM during a restart shuts down cleanly", async () => {
  save("moleculer.config.ts");
  await dev.said("moleculer.config.ts changed");
  dev.child.kill("SIGTERM");
  expect(await dev.exited(60_000)).toBe(0);
});
