/**
 * Operators replay dead letters concurrently, a second time after a success, after an edit, and after a restore. Each
 * event must take effect once, and each step must be in the audit log.
 */
import type { ServiceBroker } from "moleculer";
import { waitFor } from "#harness/waits";
import type { Actor } from "#shared/actor";
import {
  type AuditEntry,
  DEAD_LETTER_AUDIT,
} from "../../../../mixins/dead-letters/dead-letter.ts";
import type { Lab } from "../lib/lab.ts";
import { waitForDeadLetter } from "../lib/poison.ts";
import { scenario } from "../lib/scenario.ts";

const createOperatorActor = (name: string): Actor => ({
  userId: name,
  sessionId: "s",
  roles: [{ role: "admin", buildingId: null }],
  memberships: [],
});

type CallOps = (
  action: string,
  params: object,
  operatorName?: string,
) => Promise<{ version: number; status: string }>;

export default scenario({
  row: 19,
  name: "dead-letter-replayed",
  fault:
    "A dead letter is replayed twice, by two operators at once, and after it has succeeded. It is also edited, discarded and restored.",
  domain: "probe,alpha,beta,ops,relay",
  async run(lab) {
    await lab.start("relay", { services: ["relay", "ops", "probe", "beta"] });
    const buggyNode = await lab.start("sick", { services: ["alpha"] });
    const poisonIds = await lab.events.writeMany(4, { mode: "throw", only: "alpha" });
    const deadLetters = await Promise.all(
      poisonIds.map((eventId) => waitForDeadLetter(lab, eventId, 60_000)),
    );
    const [concurrentId = "", repeatedId = "", editedId = "", restoredId = ""] =
      deadLetters.map(({ _id }) => _id);
    await buggyNode.stop();
    await lab.start("mended", { services: ["alpha"], env: { PROBE_MENDED: "yes" } });
    const broker = await connectToOps(lab);
    const callOps: CallOps = (action, params, operatorName = "ann") =>
      broker.call(`ops.${action}`, params, {
        meta: { actor: createOperatorActor(operatorName) },
      });

    // Waits until the service `ops` has discovered the restarted consumer, which takes up to a second.
    await waitFor(
      () =>
        callOps("showDeadLetter", { id: concurrentId }).then(
          () => true,
          () => false,
        ),
      { deadlineMs: 20_000, message: "the owner of the dead letters" },
    );
    const rejectedCount = await replayConcurrently(callOps, concurrentId);
    await replayTwice(lab, callOps, repeatedId);
    await callOps("editDeadLetter", {
      id: editedId,
      payload: { n: 1_000_000, mode: "ok" },
    });
    await callOps("replayDeadLetter", { id: editedId });
    await callOps("discardDeadLetter", { id: restoredId, reason: "told so" });
    await callOps("restoreDeadLetter", { id: restoredId });
    await callOps("replayDeadLetter", { id: restoredId }, "bob");
    await lab.requireQuiet(20_000);
    // Reading a dead letter also sets its status to `resolved` if its event has been handled.
    const finalStates = await Promise.all(
      deadLetters.map(({ _id: id }) => callOps("showDeadLetter", { id })),
    );
    const unresolved = finalStates.filter(({ status }) => status !== "resolved");
    if (unresolved.length > 0)
      throw new Error(`${unresolved.length} dead letters are not resolved.`);
    await checkAuditLog(lab, {
      both: concurrentId,
      twice: repeatedId,
      edited: editedId,
      restored: restoredId,
    });
    return {
      happened: `4 dead letters; of ten replays at once one was taken, ${rejectedCount} refused; all resolved`,
      healedMs: null,
    };
  },
});

/**
 * Connects a Moleculer broker that can call the operators' actions, and waits until the required services are
 * available.
 */
async function connectToOps(lab: Lab): Promise<ServiceBroker> {
  const broker = await lab.connectOperator();
  await broker.waitForServices(["ops", "alpha"], 20_000);
  return broker;
}

/**
 * Replays one dead letter ten times concurrently, and throws unless exactly one replay is accepted.
 * @returns the number of rejected replays
 */
async function replayConcurrently(callOps: CallOps, id: string): Promise<number> {
  const replays = Array.from({ length: 10 }, (_, index) =>
    callOps("replayDeadLetter", { id }, index % 2 ? "ann" : "bob"),
  );
  const acceptedCount = (await Promise.allSettled(replays)).filter(
    ({ status }) => status === "fulfilled",
  ).length;
  if (acceptedCount !== 1)
    throw new Error(`${acceptedCount} of ten replays at once were taken.`);
  return replays.length - acceptedCount;
}

async function replayTwice(lab: Lab, callOps: CallOps, id: string): Promise<void> {
  await callOps("replayDeadLetter", { id });
  await lab.waitForQuiet(20_000);
  const secondOutcome = await callOps("replayDeadLetter", { id }, "bob").then(
    () => "taken",
    () => "refused",
  );
  if (secondOutcome !== "refused")
    throw new Error("A dead letter whose event is done was replayed.");
}

const EXPECTED_AUDIT_STEPS = {
  both: "archived,replayed,resolved",
  twice: "archived,replayed,resolved",
  edited: "archived,edited,replayed,resolved",
  restored: "archived,discarded,restored,replayed,resolved",
} as const;

async function checkAuditLog(
  lab: Lab,
  ids: Record<keyof typeof EXPECTED_AUDIT_STEPS, string>,
): Promise<void> {
  for (const [name, deadLetterId] of Object.entries(ids) as [
    keyof typeof EXPECTED_AUDIT_STEPS,
    string,
  ][]) {
    const audit = lab.database("alpha").collection<AuditEntry>(DEAD_LETTER_AUDIT);
    const entries = await audit.find({ deadLetterId }).sort({ _id: 1 }).toArray();
    const steps = entries.map(({ step }) => step).join(",");
    if (steps !== EXPECTED_AUDIT_STEPS[name])
      throw new Error(
        `Audit of ${name}: ${steps} instead of ${EXPECTED_AUDIT_STEPS[name]}`,
      );
  }
}
