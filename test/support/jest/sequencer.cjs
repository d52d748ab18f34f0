/**
 * Starts the slowest test files first, so that no single worker is still busy at the end. They are listed here, because
 * Jest knows the durations only after a run.
 */
const Sequencer = require("@jest/test-sequencer").default;

const SLOWEST = [
  "system/stored-formats",
  "system/library",
  "system/package",
  "portal/daily",
  "portal/month",
  "platform/authorization",
  "billing/random-histories",
  "e2e/billing/stuck-payments",
  "billing/any-order",
  "residency/access-histories",
  "library/plain-mode",
  "platform/random-life-events",
  "tickets/random-histories",
  "billing/fee-model",
  "billing/discounts",
  "backbone/consumer",
  "dead-letters/staged-replay",
  "integration/notifications/delivery",
  "backbone/tracing",
  "backbone/relay-stream",
  "backbone/jobs",
  "dead-letters/archiver",
  "dead-letters/replay",
  "browser/console",
  "processes/watchdog",
  "processes/new-domain",
  "browser/pages",
  "startup/supervisor",
  "system/fuzz",
  "system/released-domain",
];

/** Returns a file's position in the order. Unit tests come last, because they are short and fill the gaps. */
function computeRank({ path }) {
  const slow = SLOWEST.findIndex((name) => path.endsWith(`/${name}.test.ts`));
  return slow >= 0 ? slow : SLOWEST.length + Number(path.includes("/test/unit/"));
}

module.exports = class SlowestFirst extends Sequencer {
  sort(tests) {
    return super.sort(tests).toSorted((a, b) => computeRank(a) - computeRank(b));
  }
};
