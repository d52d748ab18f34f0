/** Calls the handlers of the events that share one attempt of a transaction. */
import type { EventName } from "../contracts/contract.ts";
import { goneIn } from "../contracts/personal.ts";
import { Batch } from "../mongo/batching/batch.ts";
import { Run } from "../mongo/run.ts";
import { inScope } from "../mongo/scope.ts";
import { snapshot } from "../mongo/snapshot.ts";
import type { TransactionAttempt } from "../mongo/transaction-attempt.ts";
import { openTx } from "../outbox/tx.ts";
import {
  continueCause,
  continueRequest,
  continueTrace,
} from "../telemetry/propagation.ts";
import { withSpan } from "../telemetry/span.ts";
import { rethrowFromProgram } from "../util/errors/origin.ts";
import { isolateContext } from "../util/process/async-context.ts";
import { erasePerson } from "./erase-person.ts";
import type { Arrival, EventHandler } from "./handler.ts";
import { HandlerTimeout } from "./handler-timeout.ts";
import type { Handled, WorkContext } from "./work-item.ts";

type Arrivals = [Arrival<EventName, string>, ...Arrival<EventName, string>[]];

interface Running {
  attempt: TransactionAttempt;
  abort: AbortController;
  now: Date;
}

/** @returns what to call after the commit @throws BatchEnded, RolledBack, or the error of a handler */
export async function runHandlers(
  context: WorkContext,
  works: readonly Handled[],
  { attempt, abort, now }: Running,
): Promise<(() => void)[]> {
  const { backbone, service } = context;
  const { registry, settings } = backbone;
  const findGone = ({ event }: Handled) =>
    goneIn(registry.event(event.eventType)?.def, event.payload);
  const isShared = works.length > 1;
  const hooks: (() => void)[] = [];
  const open = ({ event }: Handled, run: Run): Arrival<EventName, string> => {
    const cause = continueCause(event, service, settings.metaKeys);
    const options = Object.assign(backbone.transactionOptions(service, cause), { now });
    const { tx, committed } = openTx(options, run);
    hooks.push(committed);
    // A handler may change what it gets, and may run again.
    return { event: snapshot(event) as typeof event, tx };
  };
  attempt.isShared = isShared;
  if (isShared) attempt.batch = new Batch();
  const limit = new HandlerTimeout(abort, isShared);
  try {
    for (const group of groupsOf(
      works.filter((work) => work.handler ?? findGone(work)),
    )) {
      const [first] = group;
      limit.restart(first.handler);
      // A handler that has passed its time limit may still return.
      abort.signal.throwIfAborted();
      attempt.batch?.beginMember(first.handler);
      const run = new Run(attempt);
      const arrivals = group.map((work) => open(work, run)) as Arrivals;
      const [{ tx }] = arrivals;
      const handle = () => runHandler(context, first, arrivals, abort.signal);
      await isolateContext(() => inScope({ tx, run }, handle)).catch(rethrowFromProgram);
      for (const personId of group.flatMap((work) => findGone(work) ?? []))
        await erasePerson(tx, registry, personId);
      await run.end(undefined);
      attempt.batch?.endMember();
    }
  } finally {
    limit.stop();
  }
  return hooks;
}

async function runHandler(
  { backbone: { settings }, tools }: WorkContext,
  { event: { meta }, handler, span }: Handled,
  arrivals: Arrivals,
  signal: AbortSignal,
): Promise<void> {
  // The events of one `handleAll` come from different requests, so the call inherits the context and trace of none of them.
  if (arrivals.length > 1) return handler?.handleAll?.(arrivals, { ...tools, signal });
  const [{ event, tx }] = arrivals;
  const call = continueRequest(tools.call, meta, settings.metaKeys);
  const handle = () =>
    continueTrace(settings.openTelemetry, meta, () =>
      handler?.handle(event, tx, { ...tools, call, signal }),
    );
  return span ? withSpan(span, handle) : handle();
}

/** Groups consecutive events that their handler takes in one call. All others stay separate. */
export function groupsOf<
  W extends { handler: Pick<EventHandler, "handleAll"> | undefined },
>(works: readonly W[]): [W, ...W[]][] {
  const groups: [W, ...W[]][] = [];
  for (const work of works) {
    const last = groups.at(-1);
    const handleAll = work.handler?.handleAll;
    if (last && handleAll && last[0].handler?.handleAll === handleAll) last.push(work);
    else groups.push([work]);
  }
  return groups;
}
