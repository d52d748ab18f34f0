/** Calls the handlers of the events that share one transaction. */
import type { EventName } from "../base/contracts/contract.ts";
import { findErasedPersonId } from "../base/contracts/personal.ts";
import { Batch } from "../base/mongo/batching/batch.ts";
import { CallbackRun } from "../base/mongo/run.ts";
import { runInScope } from "../base/mongo/scope.ts";
import type { TransactionAttempt } from "../base/mongo/transaction-attempt.ts";
import { BackgroundRun } from "../base/telemetry/background-run.ts";
import { continueTrace, deriveEventMeta } from "../base/telemetry/propagation.ts";
import { withSpan } from "../base/telemetry/span.ts";
import { rethrowFromApplication } from "../base/util/errors/origin.ts";
import { isolateContext } from "../base/util/process/async-context.ts";
import { openCommonTx, openTx } from "../outbox/tx.ts";
import { erasePerson } from "./erase-person.ts";
import { copyForHandler, type EventHandler, type EventWithTx } from "./handler.ts";
import { HandlerTimeout } from "./handler-timeout.ts";
import type { ConsumerContext, TransactionItem } from "./work-item.ts";

type EventsWithTx = [EventWithTx<EventName, string>, ...EventWithTx<EventName, string>[]];

interface RunHandlersOptions {
  attempt: TransactionAttempt;
  abort: AbortController;
  now: Date;
}

/**
 * Runs the handler of each event within the current transaction.
 * @returns the functions that must be called after the commit
 * @throws a handler's error, `RolledBack` if a handler has aborted the transaction, or `BatchEnded` if the events can't
 * share a transaction
 */
export async function runHandlers(
  context: ConsumerContext,
  items: readonly TransactionItem[],
  { attempt, abort, now }: RunHandlersOptions,
): Promise<(() => void)[]> {
  const { backbone, service } = context;
  const { registry, settings } = backbone;
  const findPersonToErase = ({ event }: TransactionItem) =>
    findErasedPersonId(registry.event(event.eventType)?.def, event.payload);
  const isShared = items.length > 1;
  const afterCommitHooks: (() => void)[] = [];
  const commonOptions = backbone.transactionOptions(service, {});
  const toEventWithTx = (
    { event }: TransactionItem,
    run: CallbackRun,
  ): EventWithTx<EventName, string> => {
    const cause = deriveEventMeta(event, service, settings);
    const options = { ...commonOptions, cause, now };
    const { tx, runCommitHooks: onCommitted } = openTx(options, run);
    afterCommitHooks.push(onCommitted);
    return { event: copyForHandler(event), tx };
  };
  attempt.isShared = isShared;
  if (isShared) attempt.batch = new Batch();
  const timeout = new HandlerTimeout(abort, isShared);
  try {
    for (const group of groupByHandleAll(
      items.filter((item) => item.handler ?? findPersonToErase(item)),
    )) {
      const [firstItem] = group;
      const startedAt = performance.now();
      timeout.restart(firstItem.handler);
      // Stops if the transaction was aborted. The previous handler may have returned normally after exceeding its time
      // limit.
      abort.signal.throwIfAborted();
      attempt.batch?.beginMember(firstItem.handler);
      const run = new CallbackRun(attempt);
      const eventsWithTx = group.map((item) => toEventWithTx(item, run)) as EventsWithTx;
      const tx = openCommonTx(eventsWithTx, commonOptions);
      const handle = () => runHandler(context, firstItem, eventsWithTx, abort.signal);
      await isolateContext(() => runInScope({ tx, run }, handle)).catch(
        rethrowFromApplication,
      );
      for (const personId of group.flatMap((item) => findPersonToErase(item) ?? []))
        await erasePerson(tx, registry, personId);
      await run.end(undefined);
      attempt.batch?.endMember();
      const handlerMs = (performance.now() - startedAt) / group.length;
      for (const { timing } of group) if (timing) timing.handlerMs = handlerMs;
    }
  } finally {
    timeout.stop();
  }
  return afterCommitHooks;
}

async function runHandler(
  { backbone: { settings }, tools }: ConsumerContext,
  { event: { meta }, handler, span }: TransactionItem,
  eventsWithTx: EventsWithTx,
  signal: AbortSignal,
): Promise<void> {
  if (!handler) return;
  const [{ event, tx }] = eventsWithTx;
  const definition = { service: tools.self, name: event.eventType };
  if (eventsWithTx.length > 1) {
    // The events of one `handleAll` call come from different requests, so the call continues none of their request
    // contexts or traces.
    const payloads = eventsWithTx.map(({ event }) => event.payload);
    const run = new BackgroundRun({ ...definition, method: "handleAll" }, payloads, {});
    return run.execute(() =>
      handler.handleAll?.(eventsWithTx, run.createTools(tools, { signal })),
    );
  }
  const run = new BackgroundRun(
    { ...definition, method: "handle" },
    event.payload,
    tx.cause,
  );
  const handle = () =>
    continueTrace(settings.openTelemetry, meta, () =>
      run.execute(() => handler.handle(event, tx, run.createTools(tools, { signal }))),
    );
  return span ? withSpan(span, handle) : handle();
}

/**
 * Groups consecutive events whose handlers have the same `handleAll` function. Every other event forms a group of its
 * own.
 */
export function groupByHandleAll<
  W extends { handler: Pick<EventHandler, "handleAll"> | undefined },
>(items: readonly W[]): [W, ...W[]][] {
  const groups: [W, ...W[]][] = [];
  for (const item of items) {
    const lastGroup = groups.at(-1);
    const handleAll = item.handler?.handleAll;
    if (lastGroup && handleAll && lastGroup[0].handler?.handleAll === handleAll)
      lastGroup.push(item);
    else groups.push([item]);
  }
  return groups;
}
