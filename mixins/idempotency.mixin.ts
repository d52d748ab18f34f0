/** `idempotencyMixin()`: a call with `meta.idempotencyKey` runs once, and later ones get its answer. */

import {
  type ActionSchema,
  type Context,
  Errors,
  type Service,
  type ServiceSchema,
} from "moleculer";
import type { Db } from "mongodb";
import { normalizeServiceName } from "./contracts/schema/checked-action.ts";
import { readAnswer } from "./idempotency/answer.ts";
import { type Command, commandKey, runOnce } from "./idempotency/command.ts";
import {
  ActionIncompleteError,
  AnswerErasedError,
  KeyInUseError,
  KeyReusedError,
} from "./idempotency/errors.ts";
import type { KeyedMeta } from "./outbox/join-or-begin.ts";
import type { Store } from "./outbox/store.ts";
import { backboneOf, causeOf } from "./service/backbone-of-service.ts";
import { SetupError } from "./util/errors/setup-error.ts";
import {
  FINGERPRINT_PREFIX,
  fingerprintUser,
  SYSTEM_ACTOR,
} from "./util/process/actor.ts";
import { asMixin } from "./util/process/moleculer.ts";
import { getField } from "./util/values/part-of.ts";

export interface IdempotencyMeta extends KeyedMeta {
  /** Chosen by the caller. It holds for one actor and one action, for 24 hours. */
  idempotencyKey?: string;
  /** Set in the answer if it is that of an earlier call. */
  idempotencyReplayed?: boolean;
}

type Handler = (ctx: Context) => Promise<unknown>;

/** The store of each call that has a key. */
const stores = new WeakMap<Context, Store<string>>();

/** The key belongs to the database of the call's own service. */
export const findKeyedStore = (
  service: Service,
  ctx: Context | null | undefined,
): Store<string> | undefined => (ctx?.service === service ? stores.get(ctx) : undefined);

/** Use it beside `outboxMixin()` or `consumerMixin()`: the key is stored in the action's own transaction. */
export const idempotencyMixin = (): Partial<ServiceSchema> =>
  asMixin({
    idempotent: true,
    created(this: Service) {
      backboneOf(this);
      if (typeof getField(this, "transaction") !== "function")
        throw new SetupError(
          `${this.name} has idempotencyMixin(), but no database for its keys`,
          "add outboxMixin()",
        );
    },
  });

/** The middleware wraps every action in it, inside the validator and the hooks. */
export function withIdempotency(
  next: Handler,
  { name = "", service }: ActionSchema & { service: Service },
): Handler {
  if (getField(service.schema, "idempotent") !== true) return next;
  return async (ctx) => {
    const meta: IdempotencyMeta = ctx.meta;
    const { idempotencyKey: key, $idempotencyOf: outer } = meta;
    if (
      key === undefined ||
      key === null ||
      (outer?.key === key && outer.action !== name)
    )
      return next(ctx);
    if (typeof key !== "string" || key === "" || key.length > 255)
      throw new Errors.MoleculerClientError(
        "meta.idempotencyKey must be a text of 1 to 255 characters.",
        422,
        "INVALID_INPUT",
      );
    // `broker.call` does not copy `meta`, so simultaneous calls may share it. They must not take each other for callers.
    const given: Record<string, unknown> = { ...meta };
    ctx.meta = { ...given, $idempotencyOf: { action: name, key } };
    try {
      return await once(service, ctx, name, key, next);
    } catch (error) {
      throw forMoleculer(error);
    } finally {
      const changes = Object.entries(ctx.meta).filter(
        ([field, value]) => !field.startsWith("$idempotency") && value !== given[field],
      );
      ctx.meta = Object.assign(meta, Object.fromEntries(changes));
    }
  };
}

async function once(
  service: Service,
  ctx: Context,
  action: string,
  key: string,
  next: Handler,
): Promise<unknown> {
  const cause = causeOf(service, ctx);
  const store = backboneOf(service).store(normalizeServiceName(service), cause, ctx);
  const params = readParams(ctx);
  const { actorId = SYSTEM_ACTOR } = cause;
  const asked = { actorId, action, key, params };
  // The fingerprint of a user without a known id may change between two calls. As a part of the parameters, a change is
  // refused; as the actor, it would run the action again.
  const isUnknown =
    actorId.startsWith(FINGERPRINT_PREFIX) ||
    backboneOf(service).settings.actorOf(ctx) === undefined;
  const user = isUnknown && fingerprintUser(ctx);
  const command = commandKey(
    user ? { ...asked, actorId: SYSTEM_ACTOR, params: [params, user] } : asked,
  );
  const earlier = actorId !== SYSTEM_ACTOR && wasUsedByAnyone(store.db, asked);
  const { answer, isRepeated } = await runOnce(
    store,
    { ...command, state: "running" },
    (value) => value,
    async (keyed) => {
      if (await earlier) throw new KeyReusedError();
      stores.set(ctx, keyed);
      try {
        return await next(ctx);
      } finally {
        stores.delete(ctx);
      }
    },
    ctx,
  );
  (ctx.meta as IdempotencyMeta).idempotencyReplayed = isRepeated;
  return answer;
}

const firstParams = new WeakMap<object, unknown>();

/**
 * As JSON, so that a date is the same on this node as it is after a transporter. A local retry gets the object that the
 * first run may have changed.
 */
function readParams(ctx: Context): unknown {
  const given: unknown = ctx.params ?? {};
  const isRetry = Boolean(getField(ctx, "_retryAttempts"));
  const params: unknown =
    (isRetry && firstParams.get(given as object)) || JSON.parse(JSON.stringify(given));
  if (typeof given === "object") firstParams.set(given as object, params);
  return params;
}

/**
 * Release 1.0.0 stores the answers of all users without `user.id` as those of `system`, and with no state. Such a call
 * must not run again, and nobody can tell whose the answer is.
 */
function wasUsedByAnyone(db: Db, asked: Command): Promise<boolean> {
  const { _id, hash } = commandKey({ ...asked, actorId: SYSTEM_ACTOR });
  // It shares its read with that of the key, which reports a failure.
  return readAnswer(db, _id).then(
    (doc) => doc?.hash === hash && !doc.state,
    () => false,
  );
}

/** Moleculer's gateway reads the status from `code`, and its retry policy reads `retryable`. */
function forMoleculer(error: unknown): unknown {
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
