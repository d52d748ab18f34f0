/** What the supervisor's self-check has found. It stores the faults here for the portal, and mails them in the same words. */
import type { Db } from "mongodb";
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
  _id: "latest";
  at: Date;
  faults: (Fault & { since: Date })[];
}

const LATEST = { _id: "latest" } as const;
const selfChecks = declareCollection<SelfCheckDoc>("self_check");

export const findSelfCheck = (db: Db): Promise<SelfCheckDoc | null> =>
  selfChecks(db).findOne(LATEST);

export async function recordSelfCheck(
  db: Db,
  result: Omit<SelfCheckDoc, "_id">,
): Promise<void> {
  await selfChecks(db).replaceOne(LATEST, result, { upsert: true });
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
