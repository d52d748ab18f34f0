/**
 * An operator replays 100,000 dead letters in stages, and the node that sends them is killed halfway. Another node must
 * finish the replay.
 */
import type { Db } from "mongodb";
import { newId } from "#backbone/basics";
import { DEAD_LETTERS, type DeadLetter, OUTBOX } from "#backbone/operations";
import { buildOpenDeadLetter } from "#harness/dead-letters";
import { readMemorySettings } from "#harness/deployed";
import { waitFor } from "#harness/waits";
import { createAsk } from "../../../../cli/repl/command.ts";
import {
  type AuditEntry,
  DEAD_LETTER_AUDIT,
} from "../../../../mixins/dead-letters/dead-letter.ts";
import { findBulk } from "../../../../mixins/extras/operations/bulk/repository.ts";
import type { BulkView } from "../../../../mixins/extras/operations/bulk/schemas.ts";
import { toBulkView } from "../../../../mixins/extras/operations/bulk/views.ts";
import type { Lab } from "../lib/lab.ts";
import { watchMemory } from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";
import { PROBE_EVENT } from "../probe/contracts.ts";

const DEAD_LETTER_COUNT = 100_000;
const INSERT_BATCH_SIZE = 5_000;
const STAGING_OPTIONS = { canary: 10, stopAfterFailures: 10 };
const WAIT_TIMEOUT_MS = 600_000;

export default scenario({
  row: 46,
  name: "replay-killed",
  fault:
    "A node is killed halfway through a replay of 100,000 dead letters, which it both sends in stages and handles.",
  domain: "probe,alpha,beta,ops,relay",
  alone: "it measures memory, and needs the whole machine for minutes",
  deadlineMs: 2 * WAIT_TIMEOUT_MS,
  async run(lab) {
    const db = lab.database("beta");
    const nodeOptions = {
      services: ["ops", "beta"],
      env: readMemorySettings("reactions"),
    };
    await lab.start("relay", { services: ["relay", "probe", "alpha"] });
    let node = await lab.start("first", nodeOptions);
    for (let n = 0; n < DEAD_LETTER_COUNT; n += INSERT_BATCH_SIZE)
      await insertDeadLetters(db, n);
    const memory = watchMemory(() => node.pid);
    const waitForReplay = await startReplay(lab);

    await waitForReplay(({ done }) => done >= DEAD_LETTER_COUNT / 10);
    const earlyMb = await node.measureLiveMemory();
    await waitForReplay(({ done }) => done >= DEAD_LETTER_COUNT / 2);
    const growthMb = (await node.measureLiveMemory()) - earlyMb;
    await node.kill();
    const killedAt = performance.now();
    const { done: doneBeforeKill } = await waitForReplay(() => true);
    node = await lab.start("second", nodeOptions);
    await waitForReplay(({ done }) => done > doneBeforeKill);
    const healedMs = performance.now() - killedAt;
    const { done } = await waitForReplay(({ status }) => status === "done");

    // The replay's outbox rows are counted too, because the consumer's inbox would hide a dead letter that was sent
    // twice. The final check verifies that each event took effect.
    const sentCount = await db
      .collection(OUTBOX)
      .countDocuments({ target: { $exists: true } });
    const exactlyAll = { atLeast: DEAD_LETTER_COUNT, atMost: DEAD_LETTER_COUNT };
    lab.expectWithin("reported as sent", done, "letters", exactlyAll);
    lab.expectWithin("sent", sentCount, "letters", exactlyAll);
    lab.expectWithin("live memory grown from 10 % to 50 %", growthMb, "MB", {
      atMost: 10,
    });
    lab.expectWithin("the nodes' memory", memory.end(), "MB", { atMost: 400 });
    return {
      happened: `killed after ${doneBeforeKill} letters; another node sent the other ${done - doneBeforeKill}`,
      healedMs,
    };
  },
});

/** Inserts a batch of dead letters directly, because each would otherwise need six failed attempts. */
async function insertDeadLetters(db: Db, firstNumber: number): Promise<void> {
  const deadLetters = Array.from({ length: INSERT_BATCH_SIZE }, (_, index) =>
    buildOpenDeadLetter("beta", "BROKEN", {
      eventId: newId(),
      eventType: PROBE_EVENT,
      version: "v1",
      timestamp: new Date().toISOString(),
      payload: { n: firstNumber + index },
    }),
  );
  await db.collection<DeadLetter>(DEAD_LETTERS).insertMany(deadLetters);
  await db.collection<AuditEntry>(DEAD_LETTER_AUDIT).insertMany(
    deadLetters.map(({ _id, consumer, eventId, deadAt }) => ({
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

/**
 * Starts a replay of all dead letters of the consumer `beta`.
 * @returns a function that waits until the replay's state satisfies a predicate, and throws if the replay has halted
 */
async function startReplay(lab: Lab) {
  const broker = await lab.connectOperator();
  await broker.waitForServices(["ops"], 20_000);
  const params = { filter: { consumer: "beta" }, ...STAGING_OPTIONS };
  const { id }: BulkView = await createAsk(broker)("ops.startReplay", params);
  return async (predicate: (replay: BulkView) => boolean): Promise<BulkView> => {
    const replay = await waitFor(
      async () => {
        const state = toBulkView(await findBulk(lab.database("ops"), id));
        return predicate(state) || state.note || state.refused > 0 ? state : undefined;
      },
      { deadlineMs: WAIT_TIMEOUT_MS, message: `the replay: ${predicate}`, everyMs: 500 },
    );
    if (!predicate(replay))
      throw new Error(replay.note ?? JSON.stringify(replay.refusals));
    return replay;
  };
}
