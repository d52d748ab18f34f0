/** A release adds one handler and removes another, beside a node that runs the library of 1.0.0. */
import { execFileSync } from "node:child_process";
import { copyFileSync, mkdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { INBOX } from "#backbone/operations";
import { ROOT } from "../../world/root.ts";
import { waitFor } from "../../world/waits.ts";
import { scenario } from "../lib/scenario.ts";
import { ECHOED, HAPPENED } from "../probe/contracts.ts";

const RELEASE_1_0_0 = "e911c198";
const COURIER = join(ROOT, "proof/faults/probe/courier.ts");
const EVENTS = 200;

/** Needs the repository's history. @returns the courier's program in that checkout */
function checkOutLibrary(folder: string): string {
  mkdirSync(folder);
  const [archive, program] = [join(folder, "code.tar"), join(folder, "courier.ts")];
  execFileSync(
    "git",
    ["archive", "--output", archive, RELEASE_1_0_0, "mixins", "package.json"],
    { cwd: ROOT },
  );
  execFileSync("tar", ["-xf", archive], { cwd: folder });
  symlinkSync(join(ROOT, "node_modules"), join(folder, "node_modules"));
  copyFileSync(COURIER, program);
  return program;
}

export default scenario({
  row: 36,
  name: "handlers-change",
  fault:
    "A new release adds one handler and removes another, while a node of 1.0.0 is still running.",
  alone: "the node of 1.0.0 runs only the library",
  deadlineMs: 180_000,
  async run(lab) {
    const db = lab.database("courier");
    const [inbox, effects] = [db.collection(INBOX), db.collection("effects")];
    const inInbox = (count: number, filter: object = {}) =>
      waitFor(async () => (await inbox.countDocuments(filter)) === count, {
        deadlineMs: 60_000,
        message: `${count} inbox entries with ${JSON.stringify(filter)}`,
      });
    const start = (name: string, program: string, HANDLES: string) =>
      lab.start(name, { services: [], program, env: { HANDLES } });

    await lab.start("probes", { services: ["probe", "alpha", "beta"] });
    const earlier = checkOutLibrary(join(lab.servers.dataDir, `${lab.prefix}-1.0.0`));
    const old = await start("old", earlier, ECHOED);
    await start("new", COURIER, HAPPENED);
    await lab.events.writeMany(EVENTS);
    await inInbox(2 * EVENTS);
    const skipped = await inbox.countDocuments({
      eventType: HAPPENED,
      result: "ignored",
    });

    await old.stop();
    const since = performance.now();
    await inInbox(EVENTS, { eventType: HAPPENED, result: "handled" });
    const healedMs = performance.now() - since;
    await lab.events.writeMany(EVENTS);
    await inInbox(4 * EVENTS);
    await lab.mustBeQuiet(60_000);

    const added = await effects.distinct("eventId", { eventType: HAPPENED });
    const doubled =
      (await effects.countDocuments()) - (await effects.distinct("eventId")).length;
    const removed = await inbox.countDocuments({
      eventType: ECHOED,
      reason: "no handler",
    });
    lab.promise("skipped by the node of 1.0.0", skipped, "events", { atLeast: 1 });
    lab.promise("lost for the added handler", 2 * EVENTS - added.length, "events", {
      atMost: 0,
    });
    lab.promise("doubled", doubled, "effects", { atMost: 0 });
    lab.promise("skipped for the removed handler", removed, "events", {
      atLeast: EVENTS,
    });
    return {
      happened: `the old node skipped ${skipped} of ${EVENTS} events of the added handler, and the new relay recovered them; ${removed} events of the removed handler were counted as skipped`,
      healedMs,
    };
  },
});
