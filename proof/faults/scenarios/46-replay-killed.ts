/** A staged replay of 100,000 dead letters whose node is killed halfway. Another node finishes it. */
import type { Db } from "mongodb";
import { newId } from "#backbone/basics";
import { DEAD_LETTERS, type DeadLetter, OUTBOX } from "#backbone/operations";
import {
  type AuditEntry,
  DEAD_LETTER_AUDIT,
} from "../../../mixins/dead-letters/dead-letter.ts";
import { findBulk } from "../../../mixins/operations/bulk/repository.ts";
import type { BulkView } from "../../../mixins/operations/bulk/schemas.ts";
import { bulkView } from "../../../mixins/operations/bulk/views.ts";
import { askOf } from "../../../repl/command.ts";
import { openLetter } from "../../world/dead-letters.ts";
import { memoryOf } from "../../world/deployed.ts";
import { waitFor } from "../../world/waits.ts";
import type { Lab } from "../lib/lab.ts";
import { watchMemory } from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";
import { HAPPENED } from "../probe/contracts.ts";

const LETTERS = 100_000;
const IN_ONE = 5_000;
const STAGE = { canary: 10, stopAfterFailures: 10 };
const PATIENCE_MS = 600_000;

export default scenario({
  row: 46,
  name: "replay-killed",
  fault:
    "A node is killed halfway through a replay of 100,000 dead letters, which it both sends in stages and handles.",
  domain: "probe,alpha,beta,ops,relay",
  alone: "it measures memory, and needs the whole machine for minutes",
  deadlineMs: 2 * PATIENCE_MS,
  async run(lab) {
    const db = lab.database("beta");
    const worker = { services: ["ops", "beta"], env: memoryOf("reactions") };
    await lab.start("relay", { services: ["relay", "probe", "alpha"] });
    let node = await lab.start("first", worker);
    for (let n = 0; n < LETTERS; n += IN_ONE) await archive(db, n);
    const memory = watchMemory(() => node.pid);
    const until = await startReplay(lab);

    await until(({ done }) => done >= LETTERS / 10);
    const early = await node.liveMemory();
    await until(({ done }) => done >= LETTERS / 2);
    const grown = (await node.liveMemory()) - early;
    await node.kill();
    const killedAt = performance.now();
    const { done: before } = await until(() => true);
    node = await lab.start("second", worker);
    await until(({ done }) => done > before);
    const healedMs = performance.now() - killedAt;
    const { done } = await until(({ status }) => status === "done");

    // The inbox would hide a letter that was sent twice, so rows are counted too. The checker counts the effects.
    const sent = await db
      .collection(OUTBOX)
      .countDocuments({ target: { $exists: true } });
    const all = { atLeast: LETTERS, atMost: LETTERS };
    lab.promise("reported as sent", done, "letters", all);
    lab.promise("sent", sent, "letters", all);
    lab.promise("live memory grown from 10 % to 50 %", grown, "MB", { atMost: 10 });
    lab.promise("the nodes' memory", memory.end(), "MB", { atMost: 400 });
    return {
      happened: `killed after ${before} letters; another node sent the other ${done - before}`,
      healedMs,
    };
  },
});

/** Writes letters directly: each would need six failed attempts otherwise. */
async function archive(db: Db, first: number): Promise<void> {
  const letters = Array.from({ length: IN_ONE }, (_, index) =>
    openLetter("beta", "BROKEN", {
      eventId: newId(),
      eventType: HAPPENED,
      version: "v1",
      timestamp: new Date().toISOString(),
      payload: { n: first + index },
    }),
  );
  await db.collection<DeadLetter>(DEAD_LETTERS).insertMany(letters);
  await db.collection<AuditEntry>(DEAD_LETTER_AUDIT).insertMany(
    letters.map(({ _id, consumer, eventId, deadAt }) => ({
      _id: newId(),
      deadLetterId: _id,
      consumer,
      eventId,
      step: "archived",
      at: deadAt,
      actorId: "system:beta",
      detail: {},
    })),
  );
}

/** @returns a function that waits for a state of the replay, and throws if the replay has halted */
async function startReplay(lab: Lab) {
  const broker = await lab.operator();
  await broker.waitForServices(["ops"], 20_000);
  const params = { filter: { consumer: "beta" }, ...STAGE };
  const { id }: BulkView = await askOf(broker)("ops.startReplay", params);
  return async (holds: (replay: BulkView) => boolean): Promise<BulkView> => {
    const replay = await waitFor(
      async () => {
        const now = bulkView(await findBulk(lab.database("ops"), id));
        return holds(now) || now.note || now.refused > 0 ? now : undefined;
      },
      { deadlineMs: PATIENCE_MS, message: `the replay: ${holds}`, everyMs: 500 },
    );
    if (!holds(replay)) throw new Error(replay.note ?? JSON.stringify(replay.refusals));
    return replay;
  };
}
