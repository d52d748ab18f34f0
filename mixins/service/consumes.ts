/** `consumes` in the schema of a service: handlers by event type or pattern. */
import type { Service } from "moleculer";
import type { IncomingEvent } from "../amqp/envelope.ts";
import {
  type EventHandler,
  type Handlers,
  type HandlerTools,
  matches,
} from "../consumer/handler.ts";
import { checkHandlerOptions } from "../consumer/handler-options.ts";
import type { EventName } from "../contracts/contract.ts";
import { nameOf } from "../contracts/schema/checked-action.ts";
import type { Tx } from "../outbox/transaction.ts";
import { SetupError } from "../util/errors/setup-error.ts";
import { partOf } from "../util/values/part-of.ts";
import { backboneOf } from "./member.ts";
import { inScope } from "./scope.ts";

/** Runs in the transaction of the inbox entry, and maybe several times. It must write through `tx` only. */
export type Consume<K extends EventName = EventName, This = Service> = (
  this: This,
  event: IncomingEvent<K>,
  tx: Tx,
  tools: HandlerTools,
) => unknown;

type Entry<K extends EventName, This> =
  | Consume<K, This>
  | (Omit<EventHandler<K>, "handle"> & { handle: Consume<K, This> });

/** Keys are event types, or patterns with `*` for one word and `#` for any number. The most specific one handles an event. */
export type Consumes<This = Service> = { [K in EventName]?: Entry<K, This> } & {
  [pattern: `${string}*${string}` | `${string}#${string}`]: Entry<EventName, This>;
};

const PATTERN = /^(?=.{1,255}$)([\w-]+|[*#])(\.([\w-]+|[*#]))*$/;

/** The handlers, with the service as `this`. @throws SetupError */
export function handlersOf(service: Service): Handlers {
  const consumes = partOf(service.schema, "consumes");
  const contract = backboneOf(service).registry.contract(nameOf(service));
  const entries =
    typeof consumes === "object" && consumes !== null ? Object.entries(consumes) : [];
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
  const handle: unknown = partOf(handler, "handle");
  if (typeof handle !== "function")
    throw new SetupError(
      `${about} is no function`,
      "make it async (event, tx) => { … }, or an object with such a `handle`",
    );
  const isOrdered = backboneOf(service).settings.ordered.includes(nameOf(service));
  checkHandlerOptions(handler, about, isOrdered);
  const own: EventHandler["handle"] = handle.bind(service);
  return {
    ...handler,
    handle: (event, tx, tools) => inScope({ service, tx }, () => own(event, tx, tools)),
  };
}
