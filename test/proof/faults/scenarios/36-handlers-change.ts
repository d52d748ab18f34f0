/**
 * A new release adds one handler and removes another, while a node with the last release's library is still running.
 * The new release is then rolled back, and deployed again.
 */
import { copyFileSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { INBOX } from "#backbone/operations";
import { extractLastRelease } from "#harness/releases";
import { ROOT } from "#harness/root";
import { waitFor } from "#harness/waits";
import { scenario } from "../lib/scenario.ts";
import { ECHO_EVENT, PROBE_EVENT } from "../probe/contracts.ts";

const CONSUMER_PROGRAM = join(ROOT, "test/proof/faults/probe/courier.ts");
const EVENT_COUNT = 200;

/**
 * Extracts the last release's library from the Git history into `folder`, and copies the test consumer's program
 * there.
 * @returns the path of the copied program
 */
function checkOutLibrary(folder: string): string {
  mkdirSync(folder);
  const program = join(folder, "courier.ts");
  extractLastRelease(folder, ["mixins", "package.json"]);
  copyFileSync(CONSUMER_PROGRAM, program);
  return program;
}

export default scenario({
  row: 36,
  name: "handlers-change",
  fault:
    "A new release adds one handler and removes another, while a node of the last release is still running. It is rolled back, and deployed again.",
  alone: "the node of the last release runs only the library",
  deadlineMs: 300_000,
  async run(lab) {
    const db = lab.database("courier");
    const [inbox, effects] = [db.collection(INBOX), db.collection("effects")];
    const waitForInboxCount = (count: number, filter: object = {}) =>
      waitFor(async () => (await inbox.countDocuments(filter)) === count, {
        deadlineMs: 60_000,
        message: `${count} inbox entries with ${JSON.stringify(filter)}`,
      });
    const start = (name: string, program: string, eventTypes: string) =>
      lab.start(name, { services: [], program, env: { HANDLES: eventTypes } });

    await lab.start("probes", { services: ["probe", "alpha", "beta"] });
    const oldProgram = checkOutLibrary(join(lab.servers.dataDir, `${lab.prefix}-old`));
    const oldNode = await start("old", oldProgram, ECHO_EVENT);
    const newNode = await start("new", CONSUMER_PROGRAM, PROBE_EVENT);
    await lab.events.writeMany(EVENT_COUNT);
    // Each node puts the other's events back, and chance decides how often. So the last few may take minutes.
    await waitFor(async () => (await inbox.countDocuments()) >= 1.8 * EVENT_COUNT, {
      deadlineMs: 60_000,
      message: "nine in ten events",
    });
    const skippedTogether = await inbox.countDocuments({ result: "ignored" });

    await newNode.stop();
    await lab.events.writeMany(EVENT_COUNT);
    await waitForInboxCount(4 * EVENT_COUNT);
    const skippedCount = await inbox.countDocuments({ result: "ignored" });

    await newNode.start();
    await oldNode.stop();
    const startedAt = performance.now();
    await waitForInboxCount(2 * EVENT_COUNT, {
      eventType: PROBE_EVENT,
      result: "handled",
    });
    const healedMs = performance.now() - startedAt;
    await lab.events.writeMany(EVENT_COUNT);
    await waitForInboxCount(6 * EVENT_COUNT);
    await lab.requireQuiet(60_000);

    const addedHandlerEventIds = await effects.distinct("eventId", {
      eventType: PROBE_EVENT,
    });
    const duplicateCount =
      (await effects.countDocuments()) - (await effects.distinct("eventId")).length;
    const removedHandlerSkips = await inbox.countDocuments({
      eventType: ECHO_EVENT,
      reason: "no handler",
    });
    lab.expectWithin("skipped while both ran", skippedTogether, "events", { atMost: 0 });
    lab.expectWithin("skipped after the rollback", skippedCount, "events", {
      atLeast: EVENT_COUNT,
    });
    lab.expectWithin(
      "lost for the added handler",
      3 * EVENT_COUNT - addedHandlerEventIds.length,
      "events",
      {
        atMost: 0,
      },
    );
    lab.expectWithin("doubled", duplicateCount, "effects", { atMost: 0 });
    lab.expectWithin("skipped for the removed handler", removedHandlerSkips, "events", {
      atLeast: EVENT_COUNT,
    });
    return {
      happened: `after the rollback, the old node skipped ${skippedCount} events of the added handler, and the new relay recovered them; ${removedHandlerSkips} events of the removed handler were counted as skipped`,
      healedMs,
    };
  },
});
