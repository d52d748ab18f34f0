/**
 * Converts an action of a contract to a Moleculer action. The Moleculer action checks access, handles idempotency keys,
 * builds the context for the implementation, and removes undeclared fields from the result.
 */
import type { Readable } from "node:stream";
import type { ActionSchema, Context, Service } from "moleculer";
import { MongoError } from "mongodb";
import type { EventMeta } from "#backbone";
import {
  ConflictError,
  OverloadedError,
  UnauthenticatedError,
  UnavailableError,
} from "#backbone/basics";
import {
  asActionParams,
  createCall,
  createTools,
  isTransient,
  runOnce,
  withLogContext,
} from "#backbone/support";
import { checkAccess } from "#shared/access/access";
import { isPrechecked } from "#shared/access/prechecked";
import type { Actor } from "#shared/actor";
import type { ActionDef } from "#shared/contract";
import { timeAction } from "#shared/metrics/time-action";
import { createReads } from "#shared/mongo/reads";
import { buildIdempotentCommand, type IdempotencyKeyMeta } from "./idempotent-command.ts";
import type { ActionContext, AnyImplementation, FileInfo } from "./implement.ts";
import { compileProjection } from "./projection.ts";
import { type BuildingSources, guardRetired } from "./retired-building.ts";

/** The contents of Moleculer's `ctx.meta`, which travel with a call. */
export interface CallMeta extends IdempotencyKeyMeta {
  actor?: Actor;
  correlationId?: string;
  traceparent?: string;
  ifMatch?: number;
  clientIp?: string;
  range?: string;
  /** Tells the gateway that the result is the stored response of an earlier request with the same idempotency key. */
  idempotencyReplayed?: boolean;
  /** Tells the gateway the name, type and size of the file that the action returns as a stream. */
  file?: FileInfo;
  /** Tells the gateway whose account a request without an access token, such as a login, was about. */
  accountId?: string;
}

export function buildActionSchema(
  service: string,
  name: string,
  def: ActionDef,
  implementation: AnyImplementation,
  buildingSources?: BuildingSources,
): ActionSchema {
  const removeUndeclaredFields = def.rest?.download
    ? (value: unknown) => value
    : compileProjection(def.result);
  const execute = async (context: ActionContext<never>): Promise<unknown> =>
    implementation.run((await guardRetired(def, context, buildingSources)) as never);
  const run = async (
    self: Service,
    ctx: Context<unknown, CallMeta>,
  ): Promise<unknown> => {
    const context = createActionContext(self, service, ctx);
    const command = await buildIdempotentCommand(`${service}.${name}`, def, ctx);
    // Without an idempotency key, the action simply runs. Its result keeps only the fields that the contract declares.
    if (!command) return removeUndeclaredFields(await execute(context));
    const { answer, isRepeated } = await runOnce(
      context.store,
      command,
      removeUndeclaredFields,
      (store) =>
        ctx.meta.isReplayOnly
          ? Promise.reject(toReplayError(ctx.meta))
          : execute({ ...context, store }),
      ctx,
    );
    if (isRepeated) ctx.meta.idempotencyReplayed = true;
    return answer;
  };
  return {
    params: asActionParams(def.params),
    handler(this: Service, ctx: Context<unknown, CallMeta>) {
      return timeAction(this.broker.backbone.metrics, `${service}.${name}`, async () => {
        if (!isPrechecked(ctx.params, `${service}.${name}`))
          checkAccess(def.access, ctx.meta.actor);
        try {
          const requestId = ctx.meta.correlationId ?? ctx.requestID ?? ctx.id;
          const { traceparent } = ctx.meta;
          return await withLogContext({ requestId, traceparent }, () => run(this, ctx));
        } catch (error) {
          // Transient errors of the MongoDB driver are converted here, because a caller on another node would receive
          // them without their class and could not recognise them.
          throw isTransient(error) ? toUnavailable(error) : error;
        }
      });
    },
  } as ActionSchema;
}

const toReplayError = ({ isReplayOnly }: CallMeta): Error =>
  isReplayOnly === "asked"
    ? new ConflictError("No request with this Idempotency-Key has been executed.")
    : new OverloadedError();

const toUnavailable = (error: unknown): unknown =>
  error instanceof MongoError
    ? new UnavailableError("The database is currently unavailable.")
    : error;

function createActionContext(
  service: Service,
  name: string,
  ctx: Context<unknown, CallMeta>,
): ActionContext<never> {
  const { backbone } = service.broker;
  const { actor, clientIp = "", ifMatch, traceparent } = ctx.meta;
  const correlationId = ctx.meta.correlationId ?? ctx.requestID ?? ctx.id;
  const cause: EventMeta = {
    correlationId,
    actorId: actor?.userId ?? `system:${name}`,
    ...(traceparent && { traceparent }),
  };
  return {
    params: ctx.params as never,
    get actor() {
      if (!actor)
        throw new UnauthenticatedError("This requires an access token. Log in first.");
      return actor;
    },
    actorOrNull: actor ?? null,
    now: backbone.clock(),
    ifMatch,
    correlationId,
    clientIp,
    upload: (ctx as { stream?: Readable | null }).stream ?? null,
    range: ctx.meta.range,
    sendFile: (info) => {
      ctx.meta.file = info;
    },
    logAccount: (userId) => {
      ctx.meta.accountId = userId;
    },
    store: backbone.store(name as never, cause, ctx),
    reads: createReads(service, ctx),
    ...createTools(service),
    // Calls are made through `ctx`, so that they pass on the actor and the correlation id.
    call: createCall(ctx),
  };
}
