/**
 * Sets up a small installation for the dead-letter tests. The service `things` declares an event, `lab` consumes it and
 * can be made to fail, and `ops` has the operators' actions.
 */
import { type ConfirmChannel, connect } from "amqplib";
import type { ServiceBroker, ServiceSchema } from "moleculer";
import type { Db } from "mongodb";
import Type from "typebox";
import type { EventHandler } from "#backbone";
import { newId } from "#backbone/basics";
import { DEAD_LETTERS, type DeadLetter } from "#backbone/operations";
import { createWorld, type NodeOptions, type World } from "#harness/cluster";
import { waitFor } from "#harness/waits";
import type { Actor } from "#shared/actor";
import {
  type Contract,
  defineContract,
  event,
  olderVersion,
  versionedEvent,
} from "#shared/contract";
import { domainOf } from "#shared/domain/domain";
import type { Env } from "#shared/settings/env";
import type { DeadLetterResult } from "../../../mixins/dead-letters/action-schemas.ts";
import {
  type AuditEntry,
  buildDeadLetterId,
  DEAD_LETTER_AUDIT,
} from "../../../mixins/dead-letters/dead-letter.ts";
import { ops } from "../../../services/ops/contract.ts";
import opsService from "../../../services/ops/ops.service.ts";
import { relay } from "../../../services/relay/contract.ts";
import relayService from "../../../services/relay/relay.service.ts";

const V1 = { size: Type.Integer() };
const V2 = {
  size: Type.Integer({ minimum: 0 }),
  buildingId: Type.Optional(Type.String()),
  note: Type.Optional(Type.String()),
};

const things = defineContract({
  service: "things",
  summary: "Owns an event",
  events: {
    "thing.made": versionedEvent([olderVersion(V1, (payload) => payload)], V2),
    "thing.broken": event(V1),
  },
  consumes: [],
  actions: {},
});
const consumer = (service: string) =>
  defineContract({
    service,
    summary: "Consumes it",
    events: {},
    consumes: ["thing.made"],
    actions: {},
  });
export const lab = consumer("lab");
const annex = consumer("annex");
const contracts = [things, lab, annex, ops, relay];

export const admin = (name: string): Actor => ({
  userId: name,
  sessionId: "s",
  roles: [{ role: "admin", buildingId: null }],
  memberships: [],
});

export interface Lab {
  world: World;
  broker: ServiceBroker;
  /** The database of the `lab` service. */
  db: Db;
  /** While `code` is set, the handler of the `lab` service throws an error with that code. */
  fail: { code: string | null };
  /** Calls an action as the administrator with the given name ("ann" by default). */
  ask: <T>(
    action: string,
    params?: object,
    actorName?: string,
    meta?: object,
  ) => Promise<T>;
  letters: () => Promise<DeadLetter[]>;
  /** Waits until the dead letter with this id is archived, and returns it. */
  letter: (id: string) => Promise<DeadLetter>;
  audit: (id: string) => Promise<AuditEntry[]>;
  effects: (eventId: string) => Promise<number>;
  /** Sends a message directly to a queue, and waits for RabbitMQ's confirm. */
  put: (queue: string, body: Buffer | object, properties?: object) => Promise<void>;
  /**
   * Creates a dead letter as if the consumer had used up its attempts, and waits until it is archived.
   * @returns the ids of the dead letter and of its event
   */
  dead: (payload?: object, code?: string) => Promise<{ id: string; eventId: string }>;
  archiver: {
    counts: Record<string, number>;
    start(): Promise<void>;
    stop(): Promise<void>;
  };
  dispose: () => Promise<void>;
}

export const envelope = (payload: object, fields: object = {}) => ({
  eventId: newId(),
  version: "v2",
  eventType: "thing.made",
  timestamp: new Date().toISOString(),
  payload,
  ...fields,
});

class LabError extends Error {
  readonly code: string;
  constructor(code: string) {
    super(`told to fail with ${code}`);
    this.code = code;
  }
}

export interface LabOptions {
  /** The names of services that are declared but not started. */
  without?: readonly string[];
  /** Further contracts and services to run on the same broker. */
  and?: { contracts: readonly Contract[]; services: NodeOptions["services"] };
}

export async function startLab(
  overrides: Partial<Env> = {},
  { without = [], and = { contracts: [], services: [] } }: LabOptions = {},
): Promise<Lab> {
  const world = await createWorld(overrides);
  const fail: Lab["fail"] = { code: null };
  const handler: EventHandler = {
    batch: false,
    handle: async ({ eventId, payload }, tx) => {
      if (fail.code) throw new LabError(fail.code);
      await tx
        .collection<{ _id: string; eventId: string; payload: unknown }>("effects")
        .insertOne({ _id: newId(), eventId, payload });
    },
  };
  const labService = domainOf(lab, { handlers: { "thing.made": handler } });
  const annexService = domainOf(annex, {});
  const services = [labService, annexService, opsService, relayService].filter(
    ({ name }) => !without.includes(name),
  ) as ServiceSchema[];
  const broker = await world.startBroker({
    contracts: [...contracts, ...and.contracts],
    services: [...services, ...and.services],
  });
  const db = world.client.db(`${world.env.DB_PREFIX}_lab`);
  const connection = await connect(world.env.AMQP_URL);
  const channel: ConfirmChannel = await connection.createConfirmChannel();
  const deadLetters = db.collection<DeadLetter>(DEAD_LETTERS);

  const put: Lab["put"] = async (queue, body, properties = {}) => {
    channel.publish(
      "",
      queue,
      Buffer.isBuffer(body) ? body : Buffer.from(JSON.stringify(body)),
      properties,
    );
    await channel.waitForConfirms();
  };
  const letter: Lab["letter"] = (id) =>
    waitFor(() => deadLetters.findOne({ _id: id }), {
      message: `the dead letter ${id}`,
    });
  return {
    world,
    broker,
    db,
    fail,
    put,
    letter,
    ask: (action, params = {}, actorName = "ann", meta = {}) =>
      broker.call(action, params, { meta: { actor: admin(actorName), ...meta } }),
    letters: () => deadLetters.find().toArray(),
    audit: (id) =>
      db
        .collection<AuditEntry>(DEAD_LETTER_AUDIT)
        .find({ deadLetterId: id })
        .sort({ _id: 1 })
        .toArray(),
    effects: (eventId) => db.collection("effects").countDocuments({ eventId }),
    dead: async (payload = { size: 1 }, code = "LAB_BROKEN") => {
      const body = envelope(payload);
      const headers = {
        "x-attempt": 6,
        "x-error-code": code,
        "x-error-message": "no",
        "x-consumer": "lab",
        "x-first-failed-at": new Date().toISOString(),
      };
      await put("lab.dlq", body, {
        messageId: body.eventId,
        type: body.eventType,
        headers,
      });
      const id = buildDeadLetterId("lab", body.eventId);
      await letter(id);
      return { id, eventId: body.eventId };
    },
    archiver: (
      broker.getLocalService("lab") as unknown as
        | { archiver: Lab["archiver"] }
        | undefined
    )?.archiver as Lab["archiver"],
    dispose: async () => {
      await connection.close();
      await world.dispose();
    },
  };
}

export type DeadLetterDetails = DeadLetterResult<"show">;
