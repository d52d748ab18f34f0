/** What the supervisor's self-check has found. It stores the faults here for the portal, and mails them in the same words. */
import type { Db } from "mongodb";
import { earlier, MINUTE_MS } from "#backbone/basics";
import { messages } from "#shared/messages";
import { declareCollection } from "#shared/mongo/collection";

export type FaultCode = keyof ReturnType<typeof messages>["selfCheck/remedies"];

export interface Fault {
  code: FaultCode;
  /** Tells faults with the same code apart: a folder, a service, a queue. */
  subject: string;
  /** Gigabytes, hours or a count. */
  amount?: number;
  /** The cause, in English. */
  detail?: string;
}

export interface SelfCheckDoc {
  /** `latest` belongs to the leader, which also checks what the machines share. */
  _id: "latest" | `machine/${string}`;
  /** Its NODE_ID, if that is set. */
  machine?: string;
  at: Date;
  faults: (Fault & { since: Date })[];
}

const LATEST = { _id: "latest" } as const;
/** A machine that has stored nothing for this long is taken to be off. */
const SILENT_MS = 3 * MINUTE_MS;
const selfChecks = declareCollection<SelfCheckDoc>("self_check");

/** @returns the leader's result, with the faults of the other machines that run */
export async function findSelfCheck(db: Db): Promise<SelfCheckDoc | null> {
  const all = await selfChecks(db).find().toArray();
  const latest = all.find(({ _id }) => _id === LATEST._id);
  if (!latest) return null;
  const others = all.filter(
    ({ machine, at }) => machine !== latest.machine && at > earlier(latest.at, SILENT_MS),
  );
  return { ...latest, faults: [latest, ...others].flatMap(({ faults }) => faults) };
}

/** Two machines may both take over. After one round, the one that has stored its result last is the leader. */
export async function mayLead(
  db: Db,
  machine: string | undefined,
  now: Date,
): Promise<boolean> {
  const latest = await selfChecks(db).findOne(LATEST);
  return !latest || latest.machine === machine || latest.at < earlier(now, SILENT_MS);
}

export async function recordSelfCheck(
  db: Db,
  result: Omit<SelfCheckDoc, "_id">,
  isLeader = true,
): Promise<void> {
  const _id = isLeader ? LATEST._id : (`machine/${result.machine ?? ""}` as const);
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
