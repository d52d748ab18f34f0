/**
 * Runs a command (a request that changes data) only once for each idempotency key. The response is stored in the
 * command's own transaction, so a repeated request gets the same response even if the process has crashed after the
 * commit. A key applies to one caller and one action.
 * A request that fails before any commit stores nothing, so a repeated request runs again. If a response may be shown
 * only once, only the key is stored, and a repeated request is rejected.
 */

import { hash as computeHash } from "node:crypto";
import type { Context } from "moleculer";
import type { Db } from "mongodb";
import { libraryCollection, toPrefixedName } from "../base/mongo/library-collection.ts";
import { affectsAllOperations, isDuplicateKey } from "../base/util/errors/failure.ts";
import { canonicalJson } from "../base/util/values/canonical.ts";
import { noteChange } from "../outbox/call-deadline.ts";
import type { KeyedMeta } from "../outbox/join-or-begin.ts";
import { findOuterTx } from "../outbox/join-or-begin.ts";
import { noteKeyedCall } from "../outbox/repeated-calls.ts";
import type { Store } from "../outbox/store.ts";
import type { Tx } from "../outbox/tx.ts";
import {
  ERASED_RESPONSE,
  IDEMPOTENCY,
  type ResponseDoc,
  type ResponseJson,
  readResponse,
  responseCollection,
  serializeResponse,
} from "./answer.ts";
import { mentionsErasedPerson } from "./blank-answers.ts";
import { decryptAnswer, deriveEncryptionKey, encryptAnswer } from "./encryption.ts";
import {
  ActionIncompleteError,
  AnswerErasedError,
  AnswerShownOnceError,
  KeyInUseError,
  KeyReusedError,
} from "./errors.ts";
import { ActionProgress, waitForFinalResponse } from "./progress.ts";

/**
 * The hashes under which a command's response is stored. `seal` is the key that encrypts the response, if it is stored
 * encrypted.
 */
export type CommandKey = Pick<ResponseDoc, "_id" | "hash" | "state"> &
  Pick<Command, "actorId" | "shownOnce"> & {
    seal?: Uint8Array;
    /** Returns the JSON of the HTTP status and headers that the command has set so far. */
    readHttpMeta?: () => string | undefined;
  };

type StoredResponse = Pick<ResponseDoc, "httpMeta"> & { answer: unknown };

const sha256 = (text: string): string => computeHash("sha256", text);

export interface Command {
  actorId: string;
  action: string;
  key: string;
  params: unknown;
  /** Set it if the response contains a secret that must not be stored. A repeated request is then rejected. */
  shownOnce?: true;
  /**
   * Set it if the response contains a secret that may be stored encrypted. A repeated request then gets the response
   * again.
   */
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
  hash: sha256(canonicalJson(shownOnce ? omitPasswords(params) : params)),
  actorId,
  ...(shownOnce && { shownOnce }),
  ...(sealed && { seal: deriveEncryptionKey(canonicalJson([actorId, action, key])) }),
});

/**
 * Removes passwords from the parameters before they are hashed. Commands that return a secret ask for the user's
 * password, which could be guessed from a fast hash such as SHA-256.
 */
const omitPasswords = (params: unknown): object =>
  Object.fromEntries(
    Object.entries(params ?? {}).filter(([name]) => !/password/i.test(name)),
  );

/**
 * Returns the stored response for the key, or undefined if the command has not been executed.
 * @throws if the key was used with other parameters, the first call is still running or has failed, or the response was
 * erased
 */
async function findResponse(
  db: Db,
  { _id, hash, shownOnce, seal: encryptionKey }: CommandKey,
): Promise<StoredResponse | undefined> {
  const storedDoc = await readResponse(db, _id);
  if (!storedDoc) return undefined;
  if (storedDoc.hash !== hash) throw new KeyReusedError();
  const doc =
    storedDoc.state === "running" ? await waitForFinalResponse(db, storedDoc) : storedDoc;
  if (doc.state === "failed") throw new ActionIncompleteError();
  if (doc.sealed && encryptionKey)
    return { answer: JSON.parse(decryptAnswer(doc.sealed, encryptionKey)) };
  if (doc.answer === ERASED_RESPONSE && shownOnce) throw new AnswerShownOnceError();
  const { answer, httpMeta = "" } = doc;
  if (
    answer === ERASED_RESPONSE ||
    (await mentionsErasedPerson(db, `${answer} ${httpMeta}`))
  )
    throw new AnswerErasedError();
  return { answer: JSON.parse(answer), ...(httpMeta && { httpMeta }) };
}

/**
 * The keys of the commands that are running in this process. If two processes run the same key at once, only the first
 * commit succeeds.
 */
const runningKeys = new WeakMap<Db, Set<string>>();

/**
 * Runs a command, or returns its stored response if it has already run with this idempotency key.
 * @param command the hashed key. If it has a `state`, the stored response is replaced with the final result of `run`.
 * Otherwise the result of the command's transaction stays stored
 * @param toResponse converts either result to the response
 * @param run executes the command. It must use the store that it is given, and may commit only one transaction
 */
export async function runOnce<O extends string>(
  store: Store<O>,
  command: CommandKey,
  toResponse: (value: unknown) => unknown,
  run: (store: Store<O>) => Promise<unknown>,
  ctx?: Context,
): Promise<StoredResponse & { isRepeated: boolean }> {
  const { db } = store;
  if (ctx) noteKeyedCall(ctx);
  const activeKeys = runningKeys.get(db) ?? new Set<string>();
  runningKeys.set(db, activeKeys);
  const storedResponse =
    !activeKeys.has(command._id) && (await findResponse(db, command));
  if (storedResponse) return { ...storedResponse, isRepeated: true };
  if (activeKeys.has(command._id)) throw new KeyInUseError();
  activeKeys.add(command._id);
  try {
    return {
      answer: await runAndStoreResponse(store, command, toResponse, run, ctx),
      isRepeated: false,
    };
  } finally {
    activeKeys.delete(command._id);
  }
}

/**
 * Runs the command with a store that allows one commit, and saves the response in that commit. Afterwards it records
 * whether the command has finished or failed.
 */
async function runAndStoreResponse<O extends string>(
  store: Store<O>,
  command: CommandKey,
  toResponse: (value: unknown) => unknown,
  run: (store: Store<O>) => Promise<unknown>,
  ctx?: Context,
): Promise<unknown> {
  const { db } = store;
  /**
   * Set while the command's transaction runs, and kept after a commit. It is reset to undefined if the transaction
   * fails.
   */
  let commitOutcome: Promise<{ progress?: ActionProgress } | undefined> | undefined;
  let hasBegun = false;
  const inTransaction: Store<O>["inTransaction"] = (work, options) =>
    findOuterTx(db, ctx)
      ? store.inTransaction(work, options)
      : commitWithKey(work, options);
  const commitWithKey: Store<O>["inTransaction"] = async (work, options) => {
    if (commitOutcome)
      throw new Error(
        `${ctx?.action?.name ?? "An action"} was called with an idempotency key, so all its writes must be in one transaction.`,
      );
    hasBegun = true;
    let stored: ResponseJson = { answer: "" };
    const result = store
      .inTransaction(async (tx) => {
        const storedAt = new Date(tx.now);
        const value = await work(tx);
        stored = storeResponse(
          tx,
          storedAt,
          command,
          command.shownOnce ? null : toResponse(value),
        );
        return value;
      }, options)
      .catch(async (error: unknown) => {
        throw (await hasConcurrentDuplicate(db, command, error))
          ? new KeyInUseError()
          : error;
      });
    commitOutcome = result.then(
      () =>
        command.state ? { progress: new ActionProgress(db, command._id, stored) } : {},
      () => (commitOutcome = undefined),
    );
    return result;
  };
  try {
    const result = await run({ db, inTransaction });
    // If the command has committed no transaction, an empty one is committed here to store the response for repeated
    // requests. It must commit however late it is, because the command may have had other effects.
    noteChange(ctx);
    if (!(await commitOutcome)) await inTransaction(async () => result);
    const answer = toResponse(result);
    await (await commitOutcome)?.progress?.finish(
      toResponseJson(command, serializeResponse(answer)),
    );
    return answer;
  } catch (error) {
    const { $idempotencyOf: keyOwner, $idempotencyCommitted: committedKey }: KeyedMeta =
      ctx?.meta ?? {};
    // The action has failed after another transaction, such as that of a called action, had committed without storing
    // the idempotency key. The key is stored now, so that a repeated call can't repeat that change. A failure to store
    // it is ignored, because the caller should get the action's error.
    if (
      !(await commitOutcome) &&
      command.state &&
      keyOwner &&
      committedKey === keyOwner.key
    )
      await inTransaction(async () => null).catch(() => {});
    await (await commitOutcome)?.progress?.fail();
    // A check before the transaction may have failed because of the duplicate's commit, too.
    if (
      !hasBegun &&
      (await hasConcurrentDuplicate(db, command, error).catch(() => false))
    )
      throw new KeyInUseError();
    throw error;
  }
}

/**
 * Adds the response to the transaction's buffered writes. So an idempotency key needs no extra round trip to MongoDB,
 * and transactions with keys can still share a commit.
 */
function storeResponse(
  tx: Pick<Tx, "db" | "collection">,
  storedAt: Date,
  command: CommandKey,
  value: unknown,
): ResponseJson {
  const { _id, hash, actorId, state, shownOnce, seal: encryptionKey } = command;
  const json = toResponseJson(
    command,
    shownOnce ? ERASED_RESPONSE : serializeResponse(value),
  );
  libraryCollection<ResponseDoc>(tx, IDEMPOTENCY).later.insertOne({
    _id,
    hash,
    actorId,
    at: storedAt,
    ...(state && { state }),
    ...(encryptionKey
      ? { answer: ERASED_RESPONSE, sealed: encryptAnswer(json.answer, encryptionKey) }
      : json),
  });
  return json;
}

function toResponseJson({ readHttpMeta }: CommandKey, answer: string): ResponseJson {
  const httpMeta = readHttpMeta?.();
  return { answer, ...(httpMeta && { httpMeta }) };
}

/**
 * Whether another process has just committed a command with the same idempotency key. Errors other than duplicate keys
 * are checked too, because that commit can cause them. For example, this command fails with "out of stock" because its
 * duplicate has taken the last item.
 */
async function hasConcurrentDuplicate(
  db: Db,
  { _id }: CommandKey,
  error: unknown,
): Promise<boolean> {
  if (affectsAllOperations(error)) return false;
  if (
    isDuplicateKey(error) &&
    error.message.includes(`.${toPrefixedName(db, IDEMPOTENCY)} `)
  )
    return true;
  // The read concern is "local", because the failed transaction may have seen the other commit before it reached a
  // majority.
  return (
    (await responseCollection(db).findOne({ _id }, { readConcern: "local" })) !== null
  );
}
