/** Tests what the supervisor does with nodes whose code has a syntax error. */
import { expect, it, jest } from "@jest/globals";
import { waitFor } from "#harness/waits";
import { Nodes } from "../../../cli/supervisor/nodes.ts";
import { newFolder } from "../../support/fixtures/package.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";

const defer = deferPerTest();

/** Returns a module that gives a node a syntax error in this file and a bare configuration, and changes no file. */
const buildHook = (brokenFile) => `import { registerHooks } from "node:module";
  const sources = {
    "moleculer.config.ts": "export default { logger: { type: 'Console', options: { colors: false } } };",
    "${brokenFile}": "export default {{",
  };
  registerHooks({ load(url, context, next) {
    const source = sources[url.split("/").at(-1)];
    return source ? { format: "module", source, shortCircuit: true } : next(url, context);
  } });`;

function startBrokenNodes(file, isWatched) {
  const lines = [];
  const log = jest.spyOn(console, "log").mockImplementation((line) => lines.push(line));
  defer(() => log.mockRestore());
  const flags = [`--import=data:text/javascript,${encodeURIComponent(buildHook(file))}`];
  const nodes = new Nodes({
    logDir: newFolder(defer),
    specs: ["node-1", "node-2"].map((id) => ({ id, services: ["iam"], env: {}, flags })),
    stopMs: 5_000,
    onChange() {},
    isWatched,
  });
  defer(() => nodes.stop());
  nodes.start();
  const count = (text) => lines.filter((line) => line.includes(text)).length;
  const waitUntil = (condition) =>
    waitFor(condition, { message: () => lines.join("\n") });
  return { nodes, count, waitUntil };
}

it.each(["moleculer.config.ts", "iam.service.ts"])(
  "under `npm run dev`, a syntax error in %s is printed once for each save, and the nodes wait for the next save",
  async (file) => {
    const { nodes, count, waitUntil } = startBrokenNodes(file, true);
    for (const saves of [1, 2]) {
      await waitUntil(() => count("when you save") === saves && nodes.pids.length === 0);
      expect([count("SyntaxError"), count("restarting")]).toEqual([saves, 0]);
      await nodes.restart([]);
    }
  },
);

it("under `npm start`, a node that fails to start is restarted", async () => {
  const { count, waitUntil } = startBrokenNodes("iam.service.ts", false);
  await waitUntil(() => count("node-1 exited") === 2);
  expect(count("when you save")).toBe(0);
});
