/** `consumes` in the schema of a service: handlers by event type or pattern. */
import type { Service } from "moleculer";
import type { IncomingEvent } from "../amqp/envelope.ts";
import {
  type Arrival,
  type DeadLetterTools,
  type EventHandler,
  type Handlers,
  type HandlerTools,
  matches,
  type WithoutHandle,
} from "../consumer/handler.ts";
import { checkHandlerOptions } from "../consumer/handler-options.ts";
import type { EventName } from "../contracts/contract.ts";
import { normalizeServiceName } from "../contracts/schema/checked-action.ts";
import type { Tx } from "../outbox/tx.ts";
import { SetupError } from "../util/errors/setup-error.ts";
import { warnOnce } from "../util/process/warnings.ts";
import { getField } from "../util/values/part-of.ts";
import { backboneOf } from "./backbone-of-service.ts";

/** Runs in the transaction of the inbox entry, and maybe several times. It must write through `tx` only. */
export type Consume<K extends EventName = EventName, This = Service> = (
  this: This,
  event: IncomingEvent<K>,
  tx: Tx,
  tools: HandlerTools,
) => unknown;

/** Gets consecutive events in one call. It reads through any `tx`, and publishes through that of the causing event. */
export type ConsumeAll<K extends EventName = EventName, This = Service> = (
  this: This,
  arrivals: readonly [Arrival<K, string>, ...Arrival<K, string>[]],
  tools: HandlerTools,
) => unknown;

type Options<K extends EventName, This> = Omit<
  EventHandler<K>,
  "handle" | "handleAll" | "onDeadLetter"
> & {
  onDeadLetter?(
    this: This,
    event: IncomingEvent<K>,
    tx: Tx,
    tools: DeadLetterTools,
  ): unknown;
};

type Entry<K extends EventName, This> =
  | Consume<K, This>
  | (Options<K, This> & { handle: Consume<K, This>; handleAll?: ConsumeAll<K, This> })
  | (Options<K, This> & { handleAll: ConsumeAll<K, This> } & WithoutHandle);

/** Keys are event types, or patterns with `*` for one word and `#` for any number. The most specific one handles an event. */
export type Consumes<This = Service> = { [K in EventName]?: Entry<K, This> } & {
  [pattern: `${string}*${string}` | `${string}#${string}`]: Entry<EventName, This>;
};

const PATTERN = /^(?=.{1,255}$)([\w-]+|[*#])(\.([\w-]+|[*#]))*$/;

/**
 * Moleculer merges only the keys of a schema that it knows. As with actions, the service's own entry replaces that of a
 * mixin, and an earlier mixin's that of a later one.
 */
function mergeConsumes(schema: unknown, service: string): Record<string, unknown> {
  const merged: Record<string, unknown> = {};
  for (const mixin of [getField(schema, "mixins") ?? []].flat().reverse())
    for (const [pattern, entry] of Object.entries(mergeConsumes(mixin, service))) {
      if (Object.hasOwn(merged, pattern) && merged[pattern] !== entry)
        warnOnce(
          "BACKBONE_HANDLER_REPLACED",
          `Two mixins of ${service} consume ${pattern}, and only the first one's handler runs; remedy: let one handler do both.`,
        );
      merged[pattern] = entry;
    }
  const own = getField(schema, "consumes");
  return typeof own === "object" ? { ...merged, ...own } : merged;
}

/** The handlers, with the service as `this`. @throws SetupError */
export function handlersOf(service: Service): Handlers {
  const contract = backboneOf(service).registry.contract(normalizeServiceName(service));
  // The hook `merged` may have changed the latter.
  const schema = {
    ...service.originalSchema,
    consumes: getField(service.schema, "consumes"),
  };
  const entries = Object.entries(mergeConsumes(schema, service.name));
  if ((contract?.consumes ?? entries).length === 0)
    throw new SetupError(
      `${service.name} has consumerMixin(), but ${contract ? "its contract " : ""}consumes nothing`,
      contract
        ? "list event types in the contract's `consumes`"
        : 'add consumes: { async "order.placed"(event, tx) { … } }',
    );
  return Object.fromEntries(
    entries.map(([pattern, entry]) => {
      const about = `consumes["${pattern}"] of ${service.name}`;
      if (!PATTERN.test(pattern))
        throw new SetupError(
          `${about} names no event`,
          "use words, * and # with dots between them, such as order.*",
        );
      if (
        contract &&
        !contract.consumes.some(
          (bound) => matches(bound, pattern) || matches(pattern, bound),
        )
      )
        throw new SetupError(
          `${about} would never be called`,
          `add ${pattern} to the contract's \`consumes\``,
        );
      return [pattern, bound(service, entry, about)];
    }),
  );
}

function bound(service: Service, entry: unknown, about: string): EventHandler {
  const handler = (
    typeof entry === "function" ? { handle: entry } : entry
  ) as EventHandler;
  const handle: unknown = getField(handler, "handle");
  if (typeof (handle ?? getField(handler, "handleAll")) !== "function")
    throw new SetupError(
      `${about} is no function`,
      "make it async (event, tx) => { … }, or an object with `handle` or `handleAll`",
    );
  const isOrdered = backboneOf(service).settings.ordered.includes(
    normalizeServiceName(service),
  );
  checkHandlerOptions(handler, about, isOrdered);
  const { onDeadLetter } = handler;
  const handleAll = handler.handleAll && bindAll(service, handler.handleAll);
  return {
    ...handler,
    handle: async (event, tx, tools) =>
      handleAll && !handle
        ? handleAll([{ event, tx }], tools)
        : handler.handle.call(service, event, tx, tools),
    ...(handleAll && { handleAll }),
    ...(onDeadLetter && { onDeadLetter: onDeadLetter.bind(service) }),
  };
}

type HandleAll = NonNullable<EventHandler["handleAll"]>;
const boundByService = new WeakMap<Service, Map<HandleAll, HandleAll>>();

/** Events of several types go into one call if their handlers have the same function, so it is bound once. */
function bindAll(service: Service, handleAll: HandleAll): HandleAll {
  const known = boundByService.get(service) ?? new Map<HandleAll, HandleAll>();
  const own = known.get(handleAll) ?? handleAll.bind(service);
  boundByService.set(service, known.set(handleAll, own));
  return own;
}
