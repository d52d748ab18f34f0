/**
 * Gives one run of an event handler or a job a Moleculer context, and shows the run to the broker's middlewares, tracer
 * and `errorHandler`.
 */
import { type CallingOptions, Context, type Service } from "moleculer";
import type { EventMeta } from "../amqp/envelope.ts";
import type { Call, ServiceTools, Tools } from "../contracts/tools.ts";
import { BatchEnded } from "../mongo/batching/batch.ts";
import { DeferralFailed } from "../mongo/batching/write-buffer.ts";
import { getScope, runInScope } from "../mongo/scope.ts";
import { SetupError } from "../util/errors/setup-error.ts";
import { getField } from "../util/values/get-field.ts";
import { createHiddenField } from "../util/values/hidden-field.ts";
import { pickContext, pickHeaders } from "./propagation.ts";

/** The second argument of the middleware hooks `localConsumer` and `localJob`. */
export interface BackgroundDefinition {
  readonly service: Service;
  /** The event's type, or the job's `kind`. */
  readonly name: string;
  /** The function that runs. */
  readonly method: "handle" | "handleAll" | "onDeadLetter" | "run";
}

// biome-ignore lint/suspicious/noExplicitAny: as in Moleculer's own handlers
export type BackgroundContext = Context<any, any>;

export interface ContextTools<O extends string> extends Tools<O> {
  /**
   * A Moleculer context that continues the request which has caused this work. Its `params` are the event's payload or
   * the job's data.
   */
  readonly ctx: BackgroundContext;
}

type Handler = (ctx: Context) => Promise<unknown>;

/** Links a context, or the tools of a run, to that run. */
const owners = createHiddenField<object, BackgroundRun>();
/** All tools share one getter, because V8 would keep an object with a getter of its own until a full collection. */
const CTX_PROPERTY: PropertyDescriptor = {
  get(this: object): Context | undefined {
    return owners.get(this)?.ctx;
  },
  enumerable: true,
};
/** A hook wraps each function only once, as it does an action, so that a middleware can keep state such as a limit. */
const wrappedHandlers = new WeakMap<Service, Map<string, Handler>>();

export class BackgroundRun {
  /** The metadata of the events that this run publishes. */
  readonly cause: EventMeta;
  /** The number of calls of `enter` that have not ended. */
  openEntries = 0;
  readonly #definition: BackgroundDefinition;
  readonly #params: unknown;
  #ctx: Context | undefined;
  #next: (() => Promise<unknown>) | undefined;

  constructor(definition: BackgroundDefinition, params: unknown, cause: EventMeta) {
    this.#definition = definition;
    this.#params = params;
    this.cause = cause;
  }

  /** The context is made at its first use, because most handlers never need it. */
  get ctx(): Context {
    if (this.#ctx) return this.#ctx;
    const { service, name } = this.#definition;
    const { broker } = service;
    const { metaKeys, headerKeys } = broker.backbone.settings;
    const { correlationId, traceparent, parentSpan, context, headers } = this.cause;
    const meta = {
      ...pickContext(context, metaKeys),
      ...(correlationId && { correlationId }),
      ...(traceparent && { traceparent }),
    };
    const options = { requestID: correlationId, parentSpan, meta };
    this.#ctx = Object.assign(
      Context.create(broker, null as never, {}, options as never),
      {
        service,
        event: { name, service },
        eventName: name,
        params: this.#params,
        headers: pickHeaders(headers, headerKeys) ?? {},
      },
    );
    owners.set(this.#ctx, this);
    return this.#ctx;
  }

  /** Returns the tools for the application's function: those of its service, `ctx`, and the given ones. */
  createTools<O extends string, T extends object>(
    { call, registry, logger, deps }: ServiceTools<O>,
    more: T,
  ): ContextTools<O> & T {
    const callInRequest: Call = (action, params, options) =>
      call(action, params, this.continueRequest(options));
    const tools = { call: callInRequest, registry, logger, deps, ...more };
    owners.set(tools, this);
    return Object.defineProperty(tools, "ctx", CTX_PROPERTY) as ContextTools<O> & T;
  }

  /** Adds this run's request id, trace, `meta` and `headers` to the options of a call, which take precedence. */
  continueRequest(options: CallingOptions = {}): CallingOptions {
    const { meta, requestID, span } = this.ctx;
    const { correlationId: _, traceparent: __, ...ownMeta } = meta as EventMeta;
    const continues = !options.requestID && !options.parentCtx;
    const parentSpan = span
      ? { id: span.id, traceID: span.traceID, sampled: span.sampled }
      : this.cause.parentSpan;
    return this.addHeaders({
      ...(continues && { requestID, ...(parentSpan && { parentSpan }) }),
      ...options,
      meta: { ...(continues ? meta : ownMeta), ...options.meta },
    } as CallingOptions);
  }

  addHeaders(options: CallingOptions): CallingOptions {
    const headers = { ...(getField(this.ctx, "headers") as object), ...options.headers };
    return { ...options, headers };
  }

  /** Runs `work` so that its calls and transactions continue this run's request, even if they are not given `ctx`. */
  enter<R>(work: () => R): Promise<Awaited<R>> {
    this.openEntries++;
    return runInScope({ ...getScope(), background: this }, work).finally(() => {
      this.openEntries--;
    });
  }

  /** Like `enter`, but inside the middlewares' hooks and a span of Moleculer's tracer. */
  execute<R>(work: () => R): Promise<Awaited<R>> {
    const { service, method } = this.#definition;
    const hook = method === "run" ? "localJob" : "localConsumer";
    const { middlewares } = service.broker;
    return getField(getField(middlewares, "registeredHooks"), hook) ||
      service.broker.isTracingEnabled()
      ? this.enter(() => this.#observe(hook, work))
      : this.enter(work);
  }

  /** Tells the broker's `errorHandler` of a counted failure. What that function returns or throws changes nothing. */
  async reportFailure(error: unknown): Promise<void> {
    const { service } = this.#definition;
    if (!service.broker.options.errorHandler) return;
    const { ctx } = this;
    await Promise.try(() =>
      service.broker.errorHandler(
        error as Error,
        { ctx, service, event: ctx.event } as never,
      ),
    ).catch(() => {});
  }

  /** A hook can reject the work by throwing. It can't hide a failure, because half of the writes would then commit. */
  async #observe<R>(hook: string, work: () => R): Promise<Awaited<R>> {
    const { ctx } = this;
    const span = ctx.broker.isTracingEnabled() ? this.#startSpan() : undefined;
    // A middleware with a queue may call `next` in the async context of another run, and so of another transaction.
    const scope = getScope();
    let result: Promise<Awaited<R>> | undefined;
    this.#next = () => {
      result ??= runInScope(scope, work);
      return result.catch((error: unknown) => {
        if (!isRerun(error)) throw error;
      });
    };
    try {
      await this.#wrap(hook)(ctx);
      if (result) return await result;
      throw new SetupError(
        `A middleware's ${hook} has not called next(ctx) for ${ctx.eventName}`,
        "call it with the same ctx, or throw an error",
      );
    } catch (error) {
      if (!isRerun(error)) span?.setError(error as Error);
      throw error;
    } finally {
      this.#next = undefined;
      if (span) ctx.finishSpan(span);
    }
  }

  #wrap(hook: string): Handler {
    const { service, name, method } = this.#definition;
    const callNext: Handler = async (ctx) => {
      const run = owners.get(ctx);
      return run ? run.#next?.() : undefined;
    };
    return wrappedHandlers
      .getOrInsertComputed(service, () => new Map())
      .getOrInsertComputed(
        `${method} ${name}`,
        () =>
          service.broker.middlewares.wrapHandler(
            hook,
            callNext,
            this.#definition,
          ) as Handler,
      );
  }

  /** The span has no `params`, unlike that of an action, because a payload may contain personal data. */
  #startSpan(): ReturnType<Context["startSpan"]> {
    const { ctx } = this;
    const { service, name, method } = this.#definition;
    const type = method === "run" ? "job" : "event";
    const span = ctx.startSpan(`${type} '${name}' in '${service.fullName}'`, {
      id: ctx.id,
      type,
      traceID: ctx.requestID,
      parentID: ctx.parentID,
      service,
      sampled: ctx.tracing,
      tags: { method },
    });
    ctx.tracing = span.sampled;
    return span;
  }
}

/** Whether the error only ends an optimisation of the library, after which the function runs again. */
const isRerun = (error: unknown): boolean =>
  error instanceof BatchEnded || error instanceof DeferralFailed;

/**
 * Returns the run of a handler or a job that the calling code belongs to. A run that has ended doesn't count, because a
 * timer or a connection that it has opened would otherwise work for its user and tenant for ever.
 */
export function findBackgroundRun(): BackgroundRun | undefined {
  const run = getScope().background as BackgroundRun | undefined;
  return run?.openEntries ? run : undefined;
}

/** Lets a call continue the request of the current handler or job, unless its options name another request. */
export function continueBackgroundRun(
  options: CallingOptions | undefined,
): CallingOptions | undefined {
  if (options?.parentCtx)
    return owners.get(options.parentCtx)?.addHeaders(options) ?? options;
  if (options?.requestID || options?.ctx) return options;
  return findBackgroundRun()?.continueRequest(options) ?? options;
}
