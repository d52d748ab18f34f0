/**
 * Defines `idempotencyMixin()`. An action that is called with `meta.idempotencyKey` runs only once, and repeated calls
 * with that key get the stored response.
 */

import {
  type ActionSchema,
  type Context,
  Errors,
  type Service,
  type ServiceSchema,
} from "moleculer";
import type { Db } from "mongodb";
import { normalizeServiceName } from "./base/contracts/schema/checked-action.ts";
import { SetupError } from "./base/util/errors/setup-error.ts";
import {
  FINGERPRINT_PREFIX,
  fingerprintUser,
  SYSTEM_ACTOR,
} from "./base/util/process/actor.ts";
import { asMixin } from "./base/util/process/moleculer.ts";
import { getField } from "./base/util/values/get-field.ts";
import { readResponse } from "./idempotency/answer.ts";
import { readCallerFields, recordMetaChanges } from "./idempotency/caller-meta.ts";
import { type Command, commandKey, runOnce } from "./idempotency/command.ts";
import {
  ActionIncompleteError,
  AnswerErasedError,
  KeyInUseError,
  KeyReusedError,
} from "./idempotency/errors.ts";
import { restoreHttpMeta, watchHttpMeta } from "./idempotency/http-meta.ts";
import { StreamDigest } from "./idempotency/stream-digest.ts";
import type { KeyedMeta } from "./outbox/join-or-begin.ts";
import type { Store } from "./outbox/store.ts";
import { buildCause, getBackbone } from "./service/backbone-of-service.ts";

/** The fields of `ctx.meta` that `idempotencyMixin()` reads and sets. */
export interface IdempotencyMeta extends KeyedMeta {
  /**
   * A string of 1 to 255 characters that the caller chooses. It applies to one user and one action, and is remembered
   * for 24 hours.
   */
  idempotencyKey?: string;
  /** Set to true by the library if the response is the stored response of an earlier call. */
  idempotencyReplayed?: boolean;
}

const OTHER_CALLER_MESSAGE =
  "The first call with this idempotency key was executed, and it had other parameters or other fields in ctx.meta. Use a new key for a new command. To give each user their own keys, whatever else ctx.meta contains, set the option actorOf of backbone().";

type Handler = (ctx: Context) => Promise<unknown>;

/**
 * For each running call with an idempotency key, the `Store` through which the call must begin its transaction. That
 * store saves the key in the same commit.
 */
const keyedStores = new WeakMap<Context, Store<string>>();

/**
 * Returns the store that saves the call's idempotency key. It returns undefined if the call has no key or belongs to
 * another service, because the key must be saved in the database of the called service.
 */
export const findKeyedStore = (
  service: Service,
  ctx: Context | null | undefined,
): Store<string> | undefined =>
  ctx?.service === service ? keyedStores.get(ctx) : undefined;

/**
 * Makes a service's actions safe to repeat. A call with `meta.idempotencyKey` runs once, and repeated calls get the
 * stored response. The service also needs `outboxMixin()` or `consumerMixin()`, because the key is stored in the
 * action's own transaction.
 */
export const idempotencyMixin = (): Partial<ServiceSchema> =>
  asMixin({
    idempotent: true,
    created(this: Service) {
      getBackbone(this);
      if (typeof getField(this, "transaction") !== "function")
        throw new SetupError(
          `${this.name} has idempotencyMixin(), but no database for its keys`,
          "add outboxMixin()",
        );
    },
  });

/**
 * Wraps an action's handler, so that it runs only once for each idempotency key. The `backbone()` middleware applies
 * this to every action, so that it runs after Moleculer's validator and `before` hooks.
 */
export function withIdempotency(
  next: Handler,
  { name = "", service }: ActionSchema & { service: Service },
): Handler {
  // The actions that a keyed action of an unknown caller calls record their changes too, because these may differ in
  // each run.
  const runWithoutKey: Handler = (ctx) =>
    (ctx.meta as IdempotencyMeta).$idempotencyOf?.isAnonymous
      ? recordMetaChanges(ctx, () => next(ctx))
      : next(ctx);
  if (getField(service.schema, "idempotent") !== true) return runWithoutKey;
  return async (ctx) => {
    const meta: IdempotencyMeta = ctx.meta;
    const { idempotencyKey: key, $idempotencyOf: keyOwner } = meta;
    if (
      key === undefined ||
      key === null ||
      (keyOwner?.key === key && keyOwner.action !== name)
    )
      return runWithoutKey(ctx);
    if (typeof key !== "string" || key === "" || key.length > 255)
      throw new Errors.MoleculerClientError(
        "meta.idempotencyKey must be a text of 1 to 255 characters.",
        422,
        "INVALID_INPUT",
      );
    // The call gets its own copy of `meta`, because simultaneous calls of `broker.call` may share one object. Otherwise
    // a call could see another call's `$idempotencyOf`, and conclude that it has only inherited the key.
    const originalMeta: Record<string, unknown> = { ...meta };
    const isAnonymous = getBackbone(service).settings.isAnonymous(ctx);
    ctx.meta = {
      ...originalMeta,
      $idempotencyOf: { action: name, key, ...(isAnonymous && { isAnonymous }) },
    };
    const run = (): Promise<unknown> => runWithKey(service, ctx, name, key, next);
    try {
      return await (isAnonymous ? recordMetaChanges(ctx, run) : run());
    } catch (error) {
      throw toMoleculerError(error, isAnonymous);
    } finally {
      const changes = Object.entries(ctx.meta).filter(
        ([field, value]) =>
          !field.startsWith("$idempotency") && value !== originalMeta[field],
      );
      ctx.meta = Object.assign(meta, Object.fromEntries(changes));
    }
  };
}

async function runWithKey(
  service: Service,
  ctx: Context,
  action: string,
  key: string,
  next: Handler,
): Promise<unknown> {
  const cause = buildCause(service, ctx);
  const store = getBackbone(service).store(normalizeServiceName(service), cause, ctx);
  const params = readParams(ctx);
  const { actorId = SYSTEM_ACTOR } = cause;
  const request = { actorId, action, key, params };
  // A user without an id is recognised by a fingerprint of the user object, which may change between two calls. The
  // fingerprint is hashed together with the parameters, so a repeated call with a changed fingerprint is rejected as a
  // reused key. If the fingerprint served as the user's id, that call would count as new, and run the action again.
  const lacksUserId =
    actorId.startsWith(FINGERPRINT_PREFIX) ||
    getBackbone(service).settings.actorOf(ctx) === undefined;
  const userFingerprint = lacksUserId && fingerprintUser(ctx);
  const isAnonymous = (ctx.meta as IdempotencyMeta).$idempotencyOf?.isAnonymous;
  const callerFields = isAnonymous ? readCallerFields(ctx.meta) : {};
  const caller = [
    ...(userFingerprint ? [userFingerprint] : []),
    ...(Object.keys(callerFields).length > 0 ? [callerFields] : []),
  ];
  const command = commandKey({
    ...request,
    ...(userFingerprint && { actorId: SYSTEM_ACTOR }),
    ...(caller.length > 0 && { params: [params, ...caller] }),
  });
  const usedByOldRelease =
    actorId !== SYSTEM_ACTOR && wasUsedByOldRelease(store.db, request);
  const digest = StreamDigest.watch(ctx);
  const { answer, httpMeta, isRepeated } = await runOnce(
    store,
    { ...command, state: "running", readHttpMeta: watchHttpMeta(ctx) },
    (value) => value,
    async (keyedStore) => {
      if (await usedByOldRelease) throw new KeyReusedError();
      keyedStores.set(ctx, keyedStore);
      try {
        return await next(ctx);
      } finally {
        keyedStores.delete(ctx);
      }
    },
    ctx,
  );
  if (isRepeated) await digest?.compare(store.db, command._id);
  else await digest?.store(store.db, command._id);
  if (httpMeta) restoreHttpMeta(ctx, httpMeta);
  (ctx.meta as IdempotencyMeta).idempotencyReplayed = isRepeated;
  return answer;
}

const originalParams = new WeakMap<object, unknown>();

/**
 * Returns a JSON copy of the call's parameters, so that a `Date` is hashed in the same form for local and remote calls.
 * If Moleculer retries a local call, the first copy is reused, because the first run may have changed `ctx.params`.
 */
function readParams(ctx: Context): unknown {
  const rawParams: unknown = ctx.params ?? {};
  const isRetry = Boolean(getField(ctx, "_retryAttempts"));
  const params: unknown =
    (isRetry && originalParams.get(rawParams as object)) ||
    JSON.parse(JSON.stringify(rawParams));
  if (typeof rawParams === "object") originalParams.set(rawParams as object, params);
  return params;
}

/**
 * Whether release 1.0.0 has already run a call with this key and these parameters. That release stored the responses of
 * all users without `user.id` under the user `system`, and without a `state`. The caller then rejects the call: it must
 * not run again, and the stored response may belong to another user.
 */
function wasUsedByOldRelease(db: Db, request: Command): Promise<boolean> {
  const { _id, hash } = commandKey({ ...request, actorId: SYSTEM_ACTOR });
  // Errors are ignored here, because this read is batched with the normal lookup of the key, which reports them.
  return readResponse(db, _id).then(
    (doc) => doc?.hash === hash && !doc.state,
    () => false,
  );
}

/**
 * Converts an idempotency error to a Moleculer error. Moleculer's gateway reads the HTTP status from `code`, and its
 * retry policy reads `retryable`.
 */
function toMoleculerError(error: unknown, isAnonymous: boolean): unknown {
  if (error instanceof KeyReusedError && isAnonymous)
    return new Errors.MoleculerClientError(
      OTHER_CALLER_MESSAGE,
      error.status,
      error.code,
    );
  if (error instanceof KeyInUseError)
    return new Errors.MoleculerRetryableError(error.message, error.status, error.code);
  if (
    error instanceof KeyReusedError ||
    error instanceof AnswerErasedError ||
    error instanceof ActionIncompleteError
  )
    return new Errors.MoleculerClientError(error.message, error.status, error.code);
  return error;
}
