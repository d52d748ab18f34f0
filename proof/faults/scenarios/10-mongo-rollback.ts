/** A primary commits events and effects that no other member gets, and dies. When it returns, it has to undo them. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { INBOX, OUTBOX } from "#backbone/operations";
import { type MongoMember, MongoSet } from "../../world/mongo-set.ts";
import { waitFor } from "../../world/waits.ts";
import { ALL, type Lab } from "../lib/lab.ts";
import { healedAfter, noDeadLetters, onlyStatuses, statusText } from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";
import { BIN_DIR } from "../lib/servers.ts";

let set: MongoSet;

export default scenario({
  row: 10,
  name: "mongo-rollback",
  fault:
    "Of three MongoDB servers, the primary is killed with commits that no other member has, and later rolls them back. Two nodes are running.",
  deadlineMs: 240_000,
  async own(dataDir) {
    set = await MongoSet.start({
      dataDir: join(dataDir, "mongo-rollback"),
      binDir: BIN_DIR,
    });
    return { mongoUrl: set.url, stop: () => set.stop() };
  },
  async run(lab) {
    const nodes = [
      await lab.start("one", { services: ALL }),
      await lab.start("two", { services: ALL }),
    ];
    // Slow handlers, so that some are about to commit when the replication stops.
    const slow = { mode: "wait", waitMs: 300, only: "alpha" };
    const loads = nodes.map(({ url }) => lab.load(5, () => lab.rest.write(url, slow)));
    await waitFor(
      async () => (await lab.database("alpha").collection(INBOX).countDocuments()) >= 20,
      {
        deadlineMs: 60_000,
        message: "the first effects",
      },
    );
    const primary = await set.primary();
    const others = set.members.filter((member) => member !== primary);
    await stopReplication(others, "alwaysOn");
    const { events, effects } = await waitFor(
      async () => {
        const events = await countUnreplicated(lab, primary, "probe", OUTBOX);
        const effects = await countUnreplicated(lab, primary, "alpha", INBOX);
        return events > 0 && effects > 0 ? { events, effects } : undefined;
      },
      { message: "events and effects that only the primary has" },
    );
    // Otherwise the crash might lose them, and leave nothing to roll back.
    await primary.ask((client) => client.db("admin").command({ fsync: 1 }));
    await primary.kill();
    await stopReplication(others, "off");
    const healedMs = await healedAfter(lab, performance.now());
    primary.start();
    await waitFor(() => existsSync(join(primary.spec.dbPath, "rollback")), {
      deadlineMs: 90_000,
      message: "the files of the rollback",
    });
    await Promise.all(loads.map((load) => load.stop()));
    await set.healthy();
    await lab.mustBeQuiet(90_000);
    onlyStatuses(lab.rest.answers, [201, 503, 504]);
    await noDeadLetters(lab);
    const happened = `rolled back at least ${events} events and ${effects} effects; ${statusText(lab.rest.answers)}`;
    return { happened, healedMs };
  },
});

const stopReplication = (
  members: readonly MongoMember[],
  mode: "alwaysOn" | "off",
): Promise<unknown> =>
  Promise.all(
    members.map((member) =>
      member.ask((client) =>
        client.db("admin").command({ configureFailPoint: "stopReplProducer", mode }),
      ),
    ),
  );

/** Documents that the primary has committed, but no majority. */
function countUnreplicated(
  lab: Lab,
  primary: MongoMember,
  service: string,
  name: string,
): Promise<number> {
  return primary.ask(async (client) => {
    const collection = client.db(lab.database(service).databaseName).collection(name);
    const local = await collection.countDocuments({}, { readConcern: "local" });
    return local - (await collection.countDocuments({}, { readConcern: "majority" }));
  });
}
