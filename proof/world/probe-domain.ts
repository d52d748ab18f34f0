/** Two tiny domains for the backbone's own tests: `tickets` publishes, `search` consumes. */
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

/** What a probe publishes: `n` tells one event from another, `mode` what a consumer shall do. */
export const probeFields = {
  n: Type.Integer(),
  mode: Type.Optional(Type.String()),
  blob: Type.Optional(Type.String()),
};

export type ProbePayload = FieldsOf<typeof probeFields>;

export const producer = defineContract({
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

export const consumerContract = (
  service: string,
  consumes: readonly string[] = ["ticket.created"],
): Contract =>
  defineContract({ service, summary: "Consumes.", events: {}, consumes, actions: {} });

/** The tests' own registry is not the product's: names are checked at run time here. */
export interface LooseTx extends Omit<Tx, "publish"> {
  publish(eventType: string, payload: object, options?: object): string;
}

/** An action that writes one document, and publishes what `payloadOf` makes of its parameters. */
export const publishing = <P extends ProbePayload>(
  name: string,
  eventType: string,
  payloadOf: (params: P) => ProbePayload,
): AnyImplementation => ({
  name,
  run: async (context: never) => {
    const { params, store } = context as {
      params: P & { failAfterWrite?: boolean };
      store: { inTransaction<R>(work: (tx: LooseTx) => Promise<R>): Promise<R> };
    };
    return store.inTransaction(async (tx) => {
      const about = { aggregateId: String(params.n), aggregateVersion: 1 };
      const id = tx.publish(eventType, payloadOf(params), about);
      // Odd numbers make blind transactions, which may share their commit.
      if (params.n % 2 === 1) tx.collection("things").later.insertOne({ _id: id });
      else await tx.collection("things").insertOne({ _id: id });
      if (params.failAfterWrite) throw new Error("after the write");
      return { id };
    });
  },
});

const create = publishing<ProbePayload & { failAfterWrite?: boolean }>(
  "tickets.create",
  "ticket.created",
  ({ failAfterWrite: _, ...payload }) => payload,
);

export const producerService = (): ServiceSchema =>
  domainOf(producer, { actions: { create } });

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

export const handler = (
  handle: ProbeHandle,
  { pattern = "ticket.created", ...options }: ProbeOptions = {},
): Handlers => ({
  [pattern]: { ...options, handle } as unknown as EventHandler,
});

export const consumerService = (
  service: string,
  handlers: readonly Handlers[],
  consumes?: readonly string[],
): ServiceSchema =>
  domainOf(consumerContract(service, consumes), {
    handlers: Object.assign({}, ...handlers),
  });
