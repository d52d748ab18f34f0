/** A Jest runner that starts MongoDB and RabbitMQ if the selected test files need them and TEST_MONGO_URL is not set. */
const { relative } = require("node:path");
const Runner = require("jest-runner").default;
const { ROOT } = require("../../../cli/installation/folders.ts");
const { needsMongo, needsRabbit } = require("../../../scripts/testing/suites.ts");

module.exports = class RunnerWithServers extends Runner {
  async runTests(tests, ...more) {
    const run = () => super.runTests(tests, ...more);
    const files = tests.map(({ path }) => relative(ROOT, path));
    if (!files.some(needsMongo) || process.env.TEST_MONGO_URL) return run();
    const { withTestServers } = await import("../../../scripts/testing/servers.ts");
    return withTestServers(run, { onlyMongo: !files.some(needsRabbit) });
  }
};
