/**
 * Stores the faults that the self-check of `residents start` has found, such as a full disk. The portal and the alert
 * e-mails both describe these faults with the texts from this file's `describeFault`.
 */
import type { Db } from "mongodb";
import { earlier, MINUTE_MS } from "#backbone/basics";
import { messages } from "#shared/messages";
import { declareCollection } from "#shared/mongo/collection";

export type FaultCode = keyof ReturnType<typeof messages>["selfCheck/remedies"];

export interface Fault {
  code: FaultCode;
  /** The folder, service or queue that has the fault. It distinguishes faults with the same code. */
  subject: string;
  /** The number that the fault's message mentions. Depending on the code, it is gigabytes, hours or a count. */
  amount?: number;
  /** The cause, in English. */
  detail?: string;
}

export interface SelfCheckDoc {
  /**
   * Each machine stores one document with its latest result. One machine is the leader, which also checks the resources
   * that all machines share. The leader's document has the id `latest`.
   */
  _id: "latest" | `machine/${string}`;
  /** The NODE_ID of the machine that ran the check, if that setting is set. */
  machine?: string;
  at: Date;
  faults: (Fault & { since: Date })[];
}

const LEADER_FILTER = { _id: "latest" } as const;
/** A machine that has stored no result for this long is assumed to be offline. */
const OFFLINE_AFTER_MS = 3 * MINUTE_MS;
const selfChecks = declareCollection<SelfCheckDoc>("self_check");

/**
 * Returns the latest self-check result of the leader (the machine that checks the shared resources), with the faults of
 * all other online machines added. Returns null if the leader has stored no result.
 */
export async function findSelfCheck(db: Db): Promise<SelfCheckDoc | null> {
  const results = await selfChecks(db).find().toArray();
  const leaderResult = results.find(({ _id }) => _id === LEADER_FILTER._id);
  if (!leaderResult) return null;
  const otherResults = results.filter(
    ({ machine, at }) =>
      machine !== leaderResult.machine && at > earlier(leaderResult.at, OFFLINE_AFTER_MS),
  );
  return {
    ...leaderResult,
    faults: [leaderResult, ...otherResults].flatMap(({ faults }) => faults),
  };
}

/**
 * Returns true if this machine may act as the leader, which checks the resources that all machines share. It may if
 * there is no leader, if it is the leader already, or if the leader is offline.
 * Two machines may take over at the same time. The one that stores its result last then remains the only leader.
 */
export async function mayLead(
  db: Db,
  machine: string | undefined,
  now: Date,
): Promise<boolean> {
  const leaderResult = await selfChecks(db).findOne(LEADER_FILTER);
  return (
    !leaderResult ||
    leaderResult.machine === machine ||
    leaderResult.at < earlier(now, OFFLINE_AFTER_MS)
  );
}

export async function recordSelfCheck(
  db: Db,
  result: Omit<SelfCheckDoc, "_id">,
  isLeader = true,
): Promise<void> {
  const _id = isLeader ? LEADER_FILTER._id : (`machine/${result.machine ?? ""}` as const);
  await selfChecks(db).replaceOne({ _id }, result, { upsert: true });
}

const addSubject = (sentence: string, subject: string): string =>
  subject ? `${sentence.replace(/\.$/, "")} (${subject}).` : sentence;

export function describeFault(
  { code, subject, amount = 0 }: Fault,
  locale: string | undefined,
): { message: string; remedy: string } {
  const texts = messages(locale);
  const message = texts["selfCheck/faults"][code];
  return {
    message:
      typeof message === "string"
        ? addSubject(message, subject)
        : message({ subject, amount }),
    remedy: texts["selfCheck/remedies"][code],
  };
}
