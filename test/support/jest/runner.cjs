/** Jest's runner, which starts the test servers if a selected file needs them and no command has provided them. */
const { relative } = require("node:path");
const Runner = require("jest-runner").default;
const { ROOT } = require("../../../cli/installation/folders.ts");
const { needsServers } = require("../../../scripts/testing/suites.ts");

module.exports = class RunnerWithServers extends Runner {
  async runTests(tests, ...more) {
    const run = () => super.runTests(tests, ...more);
    const isNeeded = tests.some(({ path }) => needsServers(relative(ROOT, path)));
    if (!isNeeded || process.env.TEST_MONGO_URL) return run();
    const { withTestServers } = await import("../../../scripts/testing/servers.ts");
    return withTestServers(run);
  }
};
