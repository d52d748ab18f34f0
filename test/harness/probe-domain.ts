/**
 * Two minimal services for testing the event library without the product: `tickets` publishes events, and a consumer
 * such as `search` handles them.
 */
import type { ServiceSchema } from "moleculer";
import Type from "typebox";
import type { EventHandler, Handlers, IncomingEvent, Tx } from "#backbone";
import {
  action,
  type Contract,
  defineContract,
  event,
  type FieldsOf,
} from "#shared/contract";
import { domainOf } from "#shared/domain/domain";
import type { AnyImplementation } from "#shared/domain/implement";

/** The payload of the test events. `n` identifies the event, and `mode` tells a test's handler how to behave. */
export const probeFields = {
  n: Type.Integer(),
  mode: Type.Optional(Type.String()),
  blob: Type.Optional(Type.String()),
};

export type ProbePayload = FieldsOf<typeof probeFields>;

export const producerContract = defineContract({
  service: "tickets",
  summary: "Publishes what it is told.",
  events: { "ticket.created": event(probeFields), "ticket.closed": event(probeFields) },
  consumes: [],
  actions: {
    create: action({
      summary: "One business document and one event, or an error between the two.",
      access: "public",
      params: { ...probeFields, failAfterWrite: Type.Optional(Type.Boolean()) },
      result: Type.Object({ id: Type.String() }),
    }),
  },
});

export const defineConsumerContract = (
  service: string,
  consumes: readonly string[] = ["ticket.created"],
): Contract =>
  defineContract({ service, summary: "Consumes.", events: {}, consumes, actions: {} });

/**
 * A transaction whose `publish` accepts any event type. The compiler knows only the product's events, so the types of
 * these test events are checked at run time.
 */
export interface LooseTx extends Omit<Tx, "publish"> {
  publish(eventType: string, payload: object, options?: object): string;
}

/**
 * Creates an action that writes one document and publishes one event. `toPayload` builds the payload from the action's
 * parameters.
 */
export const createPublishingAction = <P extends ProbePayload>(
  name: string,
  eventType: string,
  toPayload: (params: P) => ProbePayload,
): AnyImplementation => ({
  name,
  run: async (context: never) => {
    const { params, store } = context as {
      params: P & { failAfterWrite?: boolean };
      store: { inTransaction<R>(work: (tx: LooseTx) => Promise<R>): Promise<R> };
    };
    return store.inTransaction(async (tx) => {
      const aggregate = { aggregateId: String(params.n), aggregateVersion: 1 };
      const id = tx.publish(eventType, toPayload(params), aggregate);
      // For an odd `n`, the insert is deferred with `later`. The transaction then reads nothing, so it may be committed
      // together with other transactions.
      if (params.n % 2 === 1) tx.collection("things").later.insertOne({ _id: id });
      else await tx.collection("things").insertOne({ _id: id });
      if (params.failAfterWrite) throw new Error("after the write");
      return { id };
    });
  },
});

const create = createPublishingAction<ProbePayload & { failAfterWrite?: boolean }>(
  "tickets.create",
  "ticket.created",
  ({ failAfterWrite: _, ...payload }) => payload,
);

export const createProducerService = (): ServiceSchema =>
  domainOf(producerContract, { actions: { create } });

export type ProbeHandle = (
  event: Omit<IncomingEvent, "payload" | "eventType"> & {
    payload: ProbePayload;
    eventType: string;
  },
  tx: LooseTx,
) => Promise<void>;

interface ProbeOptions {
  pattern?: string;
  batch?: boolean;
  lingerMs?: number;
  interactive?: boolean;
  pure?: boolean;
  when?: (payload: ProbePayload) => boolean;
}

export const buildHandlers = (
  handle: ProbeHandle,
  { pattern = "ticket.created", ...options }: ProbeOptions = {},
): Handlers => ({
  [pattern]: { ...options, handle } as unknown as EventHandler,
});

export const createConsumerService = (
  service: string,
  handlers: readonly Handlers[],
  consumes?: readonly string[],
): ServiceSchema =>
  domainOf(defineConsumerContract(service, consumes), {
    handlers: Object.assign({}, ...handlers),
  });
