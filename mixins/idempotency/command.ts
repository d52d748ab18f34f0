/**
 * Idempotent commands. The response to a POST with an `Idempotency-Key` is stored in the command's own transaction, so
 * a repeated request gets the same response even if the process died after the commit. Keys are scoped to the caller
 * and the action. Refusals are not stored: they changed nothing, and a repeated request is evaluated again.
 * Of a response with a secret only the fact is stored that it was given, and a repeated request is refused.
 */

import { createHash } from "node:crypto";
import type { Context } from "moleculer";
import type { Db } from "mongodb";
import { ownCollection, ownName } from "../mongo/own-collection.ts";
import type { KeyedMeta } from "../outbox/join-or-begin.ts";
import { findOuterTx } from "../outbox/join-or-begin.ts";
import type { Store } from "../outbox/store.ts";
import type { Tx } from "../outbox/tx.ts";
import { affectsAllOperations, isDuplicateKey } from "../util/errors/failure.ts";
import { canonicalJson } from "../util/values/canonical.ts";
import {
  type AnswerDoc,
  answers,
  ERASED_ANSWER,
  IDEMPOTENCY,
  readAnswer,
  serializeAnswer,
} from "./answer.ts";
import { namesErased } from "./blank-answers.ts";
import {
  ActionIncompleteError,
  AnswerErasedError,
  AnswerShownOnceError,
  KeyInUseError,
  KeyReusedError,
} from "./errors.ts";
import { Progress, waitForEnd } from "./progress.ts";
import { openAnswer, sealAnswer, sealOf } from "./seal.ts";

export type CommandKey = Pick<AnswerDoc, "_id" | "hash" | "state"> &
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

/** @returns undefined if the command has not been executed @throws the errors of this folder */
async function findAnswer(
  db: Db,
  { _id, hash, shownOnce, seal }: CommandKey,
): Promise<{ answer: unknown } | undefined> {
  const found = await readAnswer(db, _id);
  if (!found) return undefined;
  if (found.hash !== hash) throw new KeyReusedError();
  const doc = found.state === "running" ? await waitForEnd(db, found) : found;
  if (doc.state === "failed") throw new ActionIncompleteError();
  if (doc.sealed && seal) return { answer: JSON.parse(openAnswer(doc.sealed, seal)) };
  if (doc.answer === ERASED_ANSWER && shownOnce) throw new AnswerShownOnceError();
  if (doc.answer === ERASED_ANSWER || (await namesErased(db, doc.answer)))
    throw new AnswerErasedError();
  return { answer: JSON.parse(doc.answer) };
}

/** The keys whose commands run in this process. Between processes, the first commit wins. */
const runningKeys = new WeakMap<Db, Set<string>>();

/**
 * Runs a command unless it has run before, and then repeats its answer.
 * @param command with a `state`, the answer is what `run` returns in the end. Without, it is what its transaction returns
 * @param project turns a result into the answer
 * @param run gets the store that it must use, for one transaction
 */
export async function runOnce<O extends string>(
  store: Store<O>,
  command: CommandKey,
  project: (value: unknown) => unknown,
  run: (store: Store<O>) => Promise<unknown>,
  ctx?: Context,
): Promise<{ answer: unknown; isRepeated: boolean }> {
  const { db } = store;
  const running = runningKeys.get(db) ?? new Set<string>();
  runningKeys.set(db, running);
  const known = !running.has(command._id) && (await findAnswer(db, command));
  if (known) return { ...known, isRepeated: true };
  if (running.has(command._id)) throw new KeyInUseError();
  running.add(command._id);
  try {
    return {
      answer: await runKeyed(store, command, project, run, ctx),
      isRepeated: false,
    };
  } finally {
    running.delete(command._id);
  }
}

/** Lets the command commit one transaction, and records how it ends after that. */
async function runKeyed<O extends string>(
  store: Store<O>,
  command: CommandKey,
  project: (value: unknown) => unknown,
  run: (store: Store<O>) => Promise<unknown>,
  ctx?: Context,
): Promise<unknown> {
  const { db } = store;
  /** Set while a transaction runs, and for good if it has committed. */
  let committed: Promise<{ progress?: Progress } | undefined> | undefined;
  const inTransaction: Store<O>["inTransaction"] = (work, options) =>
    findOuterTx(db, ctx)
      ? store.inTransaction(work, options)
      : commitWithKey(work, options);
  const commitWithKey: Store<O>["inTransaction"] = async (work, options) => {
    if (committed)
      throw new Error(
        `${ctx?.action?.name ?? "An action"} was called with an idempotency key, so all its writes must be in one transaction.`,
      );
    let stored = "";
    const result = store
      .inTransaction(async (tx) => {
        const at = new Date(tx.now);
        const value = await work(tx);
        stored = storeAnswer(tx, at, command, command.shownOnce ? null : project(value));
        return value;
      }, options)
      .catch(async (error: unknown) => {
        throw (await hasRival(db, command, error)) ? new KeyInUseError() : error;
      });
    committed = result.then(
      () => (command.state ? { progress: new Progress(db, command._id, stored) } : {}),
      () => (committed = undefined),
    );
    return result;
  };
  try {
    const result = await run({ db, inTransaction });
    // Without a transaction of its own, its answer is stored anyway, for repeated requests.
    if (!(await committed)) await inTransaction(async () => result);
    const answer = project(result);
    await (await committed)?.progress?.finish(serializeAnswer(answer));
    return answer;
  } catch (error) {
    const { $idempotencyOf: own, $idempotencyCommitted: noted }: KeyedMeta =
      ctx?.meta ?? {};
    // What was committed without the key uses it up too. If this fails, the action's error is still the one to tell.
    if (!(await committed) && command.state && own && noted === own.key)
      await inTransaction(async () => null).catch(() => {});
    await (await committed)?.progress?.fail();
    throw error;
  }
}

/** One more collected write, so a key costs no command, and transactions with keys can share a commit. @returns its JSON */
function storeAnswer(
  tx: Pick<Tx, "db" | "collection">,
  at: Date,
  { _id, hash, actorId, state, shownOnce, seal }: CommandKey,
  value: unknown,
): string {
  const answer = shownOnce ? ERASED_ANSWER : serializeAnswer(value);
  ownCollection<AnswerDoc>(tx, IDEMPOTENCY).later.insertOne({
    _id,
    hash,
    actorId,
    at,
    ...(state && { state }),
    ...(seal ? { answer: ERASED_ANSWER, sealed: sealAnswer(answer, seal) } : { answer }),
  });
  return answer;
}

/** A command can also fail because of what its twin in another process has just done, such as taking the last seat. */
async function hasRival(db: Db, { _id }: CommandKey, error: unknown): Promise<boolean> {
  if (affectsAllOperations(error)) return false;
  if (isDuplicateKey(error) && error.message.includes(`.${ownName(db, IDEMPOTENCY)} `))
    return true;
  // A transaction may have seen the twin's commit before the majority has.
  return (await answers(db).findOne({ _id }, { readConcern: "local" })) !== null;
}
