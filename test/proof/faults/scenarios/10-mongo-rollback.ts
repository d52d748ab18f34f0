/**
 * A MongoDB primary commits outbox rows and handler results that no secondary receives, and is then killed. When it
 * returns, it must roll those commits back.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { INBOX, OUTBOX } from "#backbone/operations";
import { type MongoMember, MongoSet } from "#harness/mongo-set";
import { waitFor } from "#harness/waits";
import { type Lab, TEST_NODE_SERVICES } from "../lib/lab.ts";
import {
  assertNoDeadLetters,
  assertStatuses,
  formatStatusCounts,
  measureRecovery,
} from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";
import { BIN_DIR } from "../lib/servers.ts";

let replicaSet: MongoSet;

export default scenario({
  row: 10,
  name: "mongo-rollback",
  fault:
    "Of three MongoDB servers, the primary is killed with commits that no other member has, and later rolls them back. Two nodes are running.",
  deadlineMs: 240_000,
  async startServers(dataDir) {
    replicaSet = await MongoSet.start({
      dataDir: join(dataDir, "mongo-rollback"),
      binDir: BIN_DIR,
    });
    return { mongoUrl: replicaSet.url, stop: () => replicaSet.stop() };
  },
  async run(lab) {
    const nodes = [
      await lab.start("one", { services: TEST_NODE_SERVICES }),
      await lab.start("two", { services: TEST_NODE_SERVICES }),
    ];
    // The handlers are slow, so that some of them are about to commit when the replication stops.
    const slowPayload = { mode: "wait", waitMs: 300, only: "alpha" };
    const loads = nodes.map(({ url }) =>
      lab.startLoad(5, () => lab.rest.write(url, slowPayload)),
    );
    await waitFor(
      async () => (await lab.database("alpha").collection(INBOX).countDocuments()) >= 20,
      {
        deadlineMs: 60_000,
        message: "the first effects",
      },
    );
    const primary = await replicaSet.primary();
    const secondaries = replicaSet.members.filter((member) => member !== primary);
    await setReplicationFailPoint(secondaries, "alwaysOn");
    const { events, effects } = await waitFor(
      async () => {
        const events = await countUnreplicated(lab, primary, "probe", OUTBOX);
        const effects = await countUnreplicated(lab, primary, "alpha", INBOX);
        return events > 0 && effects > 0 ? { events, effects } : undefined;
      },
      { message: "events and effects that only the primary has" },
    );
    // Flushes the unreplicated commits to disk. Otherwise the crash might lose them, and leave nothing to roll back.
    await primary.ask((client) => client.db("admin").command({ fsync: 1 }));
    await primary.kill();
    await setReplicationFailPoint(secondaries, "off");
    const healedMs = await measureRecovery(lab, performance.now());
    primary.start();
    await waitFor(() => existsSync(join(primary.spec.dbPath, "rollback")), {
      deadlineMs: 90_000,
      message: "the files of the rollback",
    });
    await Promise.all(loads.map((load) => load.stop()));
    await replicaSet.healthy();
    await lab.requireQuiet(90_000);
    assertStatuses(lab.rest.responses, [201, 503, 504]);
    await assertNoDeadLetters(lab);
    const happened = `rolled back at least ${events} events and ${effects} effects; ${formatStatusCounts(lab.rest.responses)}`;
    return { happened, healedMs };
  },
});

const setReplicationFailPoint = (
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

/** Counts the documents in a collection that the primary has committed, but that have not reached a majority. */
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
