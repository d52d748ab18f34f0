/** `idempotencyMixin()`: a call with `meta.idempotencyKey` runs once, and later ones get its answer. */
import {
  type ActionSchema,
  type Context,
  Errors,
  type Service,
  type ServiceSchema,
} from "moleculer";
import { SetupError } from "../errors/setup-error.ts";
import { commandKey, replaceAnswer, runOnce } from "../idempotency/command.ts";
import {
  AnswerErasedError,
  KeyInUseError,
  KeyReusedError,
} from "../idempotency/errors.ts";
import type { Store } from "../outbox/store.ts";
import { mixinOf } from "../process/moleculer.ts";
import { nameOf } from "../schema/checked-action.ts";
import { partOf } from "../values/part-of.ts";
import { backboneOf, causeOf } from "./member.ts";

export interface IdempotencyMeta {
  /** Chosen by the caller. It holds for one actor and one action, for 24 hours. */
  idempotencyKey?: string;
  /** Set in the answer if it is that of an earlier call. */
  idempotencyReplayed?: boolean;
  /** Tells the actions that a running one calls that the key in their `meta` is not theirs. */
  $idempotencyOf?: { action: string; key: string };
}

type Handler = (ctx: Context) => Promise<unknown>;

/** The store of each call that has a key. */
const stores = new WeakMap<Context, Store<string>>();

export const storeOf = (
  service: Service,
  ctx: Context | null | undefined,
): Store<string> =>
  (ctx && stores.get(ctx)) ||
  backboneOf(service).store(nameOf(service), causeOf(service, ctx));

/** Use it beside `outboxMixin()` or `consumerMixin()`: the key is stored in the action's own transaction. */
export const idempotencyMixin = (): Partial<ServiceSchema> =>
  mixinOf({
    idempotent: true,
    created(this: Service) {
      backboneOf(this);
      if (typeof partOf(this, "transaction") !== "function")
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
  if (partOf(service.schema, "idempotent") !== true) return next;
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
        ([field, value]) => field !== "$idempotencyOf" && value !== given[field],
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
  const store = backboneOf(service).store(nameOf(service), cause);
  // As JSON, so that a date is the same on this node as it is after a transporter.
  const params: unknown = JSON.parse(JSON.stringify(ctx.params ?? {}));
  const command = commandKey({ actorId: cause.actorId ?? "", action, key, params });
  let committed: { result: unknown } | undefined;
  const { answer, isRepeated } = await runOnce(
    store,
    command,
    (value) => value,
    (keyed) => {
      const inTransaction: Store<string>["inTransaction"] = async (work) => {
        if (committed)
          throw new Error(
            `${action} was called with an idempotency key, so all its writes must be in one transaction.`,
          );
        const result = await keyed.inTransaction(work);
        committed = { result: JSON.parse(JSON.stringify(result) ?? "null") };
        return result;
      };
      stores.set(ctx, { db: store.db, inTransaction });
      return next(ctx).finally(() => stores.delete(ctx));
    },
  );
  (ctx.meta as IdempotencyMeta).idempotencyReplayed = isRepeated;
  if (committed) await replaceAnswer(store.db, command, committed.result, answer);
  return answer;
}

/** Moleculer's gateway reads the status from `code`, and its retry policy reads `retryable`. */
function forMoleculer(error: unknown): unknown {
  if (error instanceof KeyInUseError)
    return new Errors.MoleculerRetryableError(error.message, error.status, error.code);
  if (error instanceof KeyReusedError || error instanceof AnswerErasedError)
    return new Errors.MoleculerClientError(error.message, error.status, error.code);
  return error;
}
