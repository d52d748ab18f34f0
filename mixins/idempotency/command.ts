/**
 * Idempotent commands. The response to a POST with an `Idempotency-Key` is stored in the command's own transaction, so
 * a repeated request gets the same response even if the process died after the commit. Keys are scoped to the caller
 * and the action. Refusals are not stored: they changed nothing, and a repeated request is evaluated again.
 * Of a response with a secret only the fact is stored that it was given, and a repeated request is refused.
 */
import { createHash } from "node:crypto";
import type { Db } from "mongodb";
import { isDuplicateKey, isWriteConflict } from "../errors/failure.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import type { Store } from "../outbox/store.ts";
import { canonicalJson } from "../values/canonical.ts";
import { type AnswerDoc, ERASED_ANSWER, IDEMPOTENCY } from "./answer.ts";
import { namesErased } from "./blank-answers.ts";
import {
  AnswerErasedError,
  AnswerShownOnceError,
  KeyInUseError,
  KeyReusedError,
} from "./errors.ts";
import { openAnswer, sealAnswer, sealOf } from "./seal.ts";

export type CommandKey = Pick<AnswerDoc, "_id" | "hash"> &
  Pick<Command, "actorId" | "shownOnce"> & { seal?: Uint8Array };

const sha256 = (text: string): string => createHash("sha256").update(text).digest("hex");

export interface Command {
  actorId: string;
  action: string;
  key: string;
  params: unknown;
  /** The response contains a secret. */
  shownOnce?: true;
  /** The response contains a secret, and is stored encrypted. */
  sealed?: true;
}

export const commandKey = ({
  actorId,
  action,
  key,
  params,
  shownOnce,
  sealed,
}: Command): CommandKey => ({
  _id: sha256(canonicalJson([actorId, action, key])),
  hash: sha256(canonicalJson(shownOnce ? withoutPasswords(params) : params)),
  actorId,
  ...(shownOnce && { shownOnce }),
  ...(sealed && { seal: sealOf(canonicalJson([actorId, action, key])) }),
});

/** Commands that return a secret ask for the password, which could be guessed from a fast hash. */
const withoutPasswords = (params: unknown): object =>
  Object.fromEntries(
    Object.entries(params ?? {}).filter(([name]) => !/password/i.test(name)),
  );

/** @returns undefined if the command has not been executed @throws KeyReusedError, AnswerErasedError, AnswerShownOnceError */
export async function findAnswer(
  db: Db,
  { _id, hash, shownOnce, seal }: CommandKey,
): Promise<{ answer: unknown } | undefined> {
  const doc = await ownCollection<AnswerDoc>(db, IDEMPOTENCY).findOne({ _id });
  if (!doc) return undefined;
  if (doc.hash !== hash) throw new KeyReusedError();
  if (doc.sealed && seal) return { answer: JSON.parse(openAnswer(doc.sealed, seal)) };
  if (doc.answer === ERASED_ANSWER && shownOnce) throw new AnswerShownOnceError();
  if (doc.answer === ERASED_ANSWER || (await namesErased(db, doc.answer)))
    throw new AnswerErasedError();
  return { answer: JSON.parse(doc.answer) };
}

/**
 * Runs a command unless it has run before, and then repeats its answer.
 * @param project turns a result into the answer
 * @param run gets the store that it must use
 */
export async function runOnce<O extends string>(
  store: Store<O>,
  command: CommandKey,
  project: (value: unknown) => unknown,
  run: (store: Store<O>) => Promise<unknown>,
): Promise<{ answer: unknown; isRepeated: boolean }> {
  const known = await findAnswer(store.db, command);
  if (known) return { ...known, isRepeated: true };
  const once = storeOnce(store, command, project);
  const result = await run(once);
  // The command used no transaction. Its answer is stored anyway, for repeated requests.
  if (!once.wasUsed()) await once.inTransaction(async () => result);
  return { answer: project(result), isRepeated: false };
}

/** For a command that answers with more than its transaction returns. An erased answer stays erased. */
export async function replaceAnswer(
  db: Db,
  { _id }: CommandKey,
  stored: unknown,
  answer: unknown,
): Promise<void> {
  const [before, after] = [stored, answer].map(
    (value) => JSON.stringify(value) ?? "null",
  ) as [string, string];
  if (before !== after)
    await ownCollection<AnswerDoc>(db, IDEMPOTENCY).updateOne(
      { _id, answer: before },
      { $set: { answer: after } },
    );
}

/**
 * The store for a command with an idempotency key. Its only transaction first reserves the key and finally stores its
 * own result. An action must therefore return what its transaction returns.
 * @throws KeyInUseError (from the transaction) if the same key is in use
 */
export function storeOnce<O extends string>(
  store: Store<O>,
  { _id, hash, actorId, shownOnce, seal }: CommandKey,
  project: (value: unknown) => unknown,
): Store<O> & { wasUsed(): boolean } {
  let used = false;
  const inTransaction: Store<O>["inTransaction"] = (work, options) => {
    used = true;
    return store.inTransaction(async (tx) => {
      const answers = ownCollection<AnswerDoc>(tx, IDEMPOTENCY);
      await answers
        .insertOne({ _id, hash, actorId, answer: "null", at: tx.now })
        .catch(refuseRival);
      const result = await work(tx);
      const answer = shownOnce
        ? ERASED_ANSWER
        : (JSON.stringify(project(result)) ?? "null");
      const kept = seal
        ? { answer: ERASED_ANSWER, sealed: sealAnswer(answer, seal) }
        : { answer };
      answers.later.updateOne({ _id }, { $set: kept });
      return result;
    }, options);
  };
  return { db: store.db, inTransaction, wasUsed: () => used };
}

function refuseRival(error: unknown): never {
  const rival = isDuplicateKey(error) || isWriteConflict(error);
  throw rival ? new KeyInUseError() : error;
}
