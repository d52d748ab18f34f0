/**
 * Converts an action of a contract to a Moleculer action with access check, idempotency, context and result projection.
 */
import type { Readable } from "node:stream";
import type { ActionSchema, Context, Service } from "moleculer";
import { MongoError } from "mongodb";
import type { EventMeta } from "#backbone";
import { UnauthenticatedError, UnavailableError } from "#backbone/basics";
import {
  asActionParams,
  commandKey,
  createCall,
  createTools,
  isTransient,
  runOnce,
  withLogContext,
} from "#backbone/support";
import { checkAccess } from "#shared/access/access";
import { isLetIn } from "#shared/access/let-in";
import type { Actor } from "#shared/actor";
import type { ActionDef } from "#shared/contract";
import { timeAction } from "#shared/metrics/time-action";
import { readsOf } from "#shared/mongo/reads";
import type { ActionContext, AnyImplementation, FileInfo } from "./implement.ts";
import { compileProjection } from "./projection.ts";

/** Contents of `ctx.meta`. */
export interface CallMeta {
  actor?: Actor;
  correlationId?: string;
  traceparent?: string;
  ifMatch?: number;
  clientIp?: string;
  range?: string;
  /** `Idempotency-Key` of a POST and the action it belongs to, because that action may call others. */
  idempotency?: { action: string; key: string };
  /** The same for a response with a secret. It has its own name, because older nodes would store the secret. */
  idempotencyOfSecret?: { action: string; key: string };
  /** Tells the gateway that this is the stored response of an earlier request. */
  idempotencyReplayed?: boolean;
  /** Tells the gateway what the returned stream contains. */
  file?: FileInfo;
}

export function actionSchema(
  service: string,
  name: string,
  def: ActionDef,
  implementation: AnyImplementation,
): ActionSchema {
  const project = def.rest?.download
    ? (value: unknown) => value
    : compileProjection(def.result);
  const run = async (
    self: Service,
    ctx: Context<unknown, CallMeta>,
  ): Promise<unknown> => {
    const context = actionContext(self, service, ctx);
    const command = commandOf(`${service}.${name}`, def, ctx);
    // Removes everything that the contract does not declare.
    if (!command) return project(await implementation.run(context as never));
    const { answer, isRepeated } = await runOnce(
      context.store,
      command,
      project,
      (store) => implementation.run({ ...context, store } as never),
      ctx,
    );
    if (isRepeated) ctx.meta.idempotencyReplayed = true;
    return answer;
  };
  return {
    params: asActionParams(def.params),
    handler(this: Service, ctx: Context<unknown, CallMeta>) {
      return timeAction(this.broker.backbone.metrics, `${service}.${name}`, async () => {
        if (!isLetIn(ctx.params, `${service}.${name}`))
          checkAccess(def.access, ctx.meta.actor);
        try {
          const requestId = ctx.meta.correlationId ?? ctx.requestID ?? ctx.id;
          const { traceparent } = ctx.meta;
          return await withLogContext({ requestId, traceparent }, () => run(this, ctx));
        } catch (error) {
          // Errors of the driver lose their class on the way to another node.
          throw isTransient(error) ? toUnavailable(error) : error;
        }
      });
    },
  } as ActionSchema;
}

function commandOf(
  action: string,
  { rest }: ActionDef,
  { meta, params }: Context<unknown, CallMeta>,
) {
  const { actor } = meta;
  const shownOnce = rest?.shownOnce;
  const idempotency = shownOnce ? meta.idempotencyOfSecret : meta.idempotency;
  if (idempotency?.action !== action || !actor) return undefined;
  return commandKey({
    actorId: actor.userId,
    action,
    key: idempotency.key,
    params,
    ...(shownOnce && { shownOnce }),
    ...(rest?.sealed && { sealed: true }),
  });
}

const toUnavailable = (error: unknown): unknown =>
  error instanceof MongoError
    ? new UnavailableError("The database is currently unavailable.")
    : error;

function actionContext(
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
    store: backbone.store(name as never, cause, ctx),
    reads: readsOf(service, ctx),
    ...createTools(service),
    // Keeps the actor and the correlation id.
    call: createCall(ctx),
  };
}
