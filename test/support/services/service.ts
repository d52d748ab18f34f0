/** One service by itself on a real MongoDB: the test calls it, delivers its events, and answers its calls to others. */
import type {
  BrokerOptions,
  CallingOptions,
  ServiceBroker,
  ServiceSchema,
} from "moleculer";
import { type Db, type Filter, MongoClient } from "mongodb";
import type { Envelope } from "#backbone";
import { asMiddleware, matches } from "#backbone/support";
import type { Isolated } from "#backbone/testing";
import type { Actor } from "#shared/actor";
import type {
  ActionName,
  EventName,
  ParamsOf,
  PayloadOf,
  ResultOf,
} from "#shared/contract";
import { createRegistry } from "#shared/domain/registry";
import { TypeBoxValidator } from "#shared/domain/validator";
import { buildMetricOptions } from "#shared/metrics/app-metrics";
import { PrometheusMetrics } from "#shared/metrics/prometheus";
import { backboneOptions } from "#shared/node/backbone";
import type { Env } from "#shared/settings/env";
import { OUTBOX, type OutboxRow } from "../../../mixins/outbox/row.ts";
import { isolateWithPrefix } from "../../../mixins/testing/isolate.ts";
import { type TestClock, testClock } from "../../../proof/world/clock.ts";
import { keptDatabases } from "../../../proof/world/ground.ts";
import { testServers } from "../../../proof/world/servers.ts";
import { DEADLINE_MS } from "../../../proof/world/waits.ts";
import { contracts } from "../../../services/contracts.ts";
import { readEnv } from "../../../services/settings.ts";
import { setUp } from "../fixtures/set-up.ts";
import { type Answers, answerCalls } from "./answers.ts";

export interface ServiceOptions {
  answers?: Answers;
  /** That of another service in the same test. Default: a new one. */
  clock?: TestClock;
  /** Settings that differ from the defaults. */
  env?: Partial<Env>;
}

export type Caller = <K extends ActionName>(
  action: K,
  params: ParamsOf<K>,
  options?: CallingOptions,
) => Promise<ResultOf<K>>;

/** Calls, deliveries and moves of the clock return when the service has run its due jobs and handled its own events. */
export interface TestService extends Pick<Isolated, "broker" | "db"> {
  /** A test may change them at any time. */
  answers: Answers;
  clock: TestClock;
  /** Calls as another service, or as somebody who is not logged in. */
  call: Caller;
  as(actor: Actor): Caller;
  /** Repeat an `eventId` to deliver a duplicate. @throws what the handler throws */
  deliver<K extends EventName>(
    eventType: K,
    payload: PayloadOf<K>,
    options?: { eventId?: string },
  ): ReturnType<Isolated["deliver"]>;
  /** The payloads of its events of this type that have these values, oldest first. */
  published<K extends EventName>(
    eventType: K,
    values?: Partial<PayloadOf<K>>,
  ): Promise<PayloadOf<K>[]>;
}

const registry = createRegistry(contracts);

/** Await it at the top of a test file. The service stops after the file's tests. */
export const setUpService = (
  schema: ServiceSchema,
  options: ServiceOptions = {},
): Promise<TestService> =>
  setUp(async (defer) => {
    const answers = { ...options.answers };
    const mistakes: string[] = [];
    const clock = options.clock ?? testClock();
    const env = {
      ...readEnv({
        NODE_ENV: "test",
        MONGO_URL: testServers().mongoUrl,
        SEED_DEMO: "false",
        AI_MODEL_DIR: "off",
      }),
      ...options.env,
    };
    const settings = asMiddleware({
      name: "Settings",
      created({ backbone }: ServiceBroker) {
        backbone.env = env;
      },
    });
    await using client = new MongoClient(env.MONGO_URL);
    const { prefix, release } = await keptDatabases(client, schema.name);
    defer(release);
    const service = await isolateWithPrefix(prefix, schema, {
      ...backboneOptions({ env, registry, clock }),
      strict: true,
      restoreInput: registry.contract(schema.name)?.restoreInput,
      metrics: new PrometheusMetrics(undefined, buildMetricOptions(contracts)),
      broker: {
        logger: {
          type: "Console",
          options: { level: process.env.TEST_LOG_LEVEL ?? "error" },
        },
        validator: new TypeBoxValidator(),
        middlewares: [settings, answerCalls(schema.name, answers, mistakes)],
      } as BrokerOptions,
    });
    defer(() => service.broker.stop());

    const delivered = new Set<string>();
    const settle = async (): Promise<void> => {
      do await service.settled({ deadlineMs: DEADLINE_MS });
      while (await deliverOwnEvents(service, schema.name, delivered));
      if (mistakes.length > 0)
        throw new Error([...new Set(mistakes.splice(0))].join("\n"));
    };
    clock.worlds.add(settle);
    const as =
      (actor?: Actor): Caller =>
      (action, params, more) =>
        service
          .call(action, params as object, { ...more, meta: { actor, ...more?.meta } })
          .finally(settle);
    return {
      broker: service.broker,
      db: service.db,
      answers,
      clock,
      call: as(),
      as,
      deliver: (eventType, payload, sent) =>
        service.deliver(eventType, payload, sent).finally(settle),
      published: async (eventType, values = {}) =>
        (await readEvents(service.db, { eventType }))
          .map(({ payload }) => payload)
          .filter((payload) =>
            Object.entries(values).every(([field, value]) => payload[field] === value),
          ),
    };
  });

/** Oldest first. Reading the whole outbox after each call would cost the square of a file's events. */
async function readEvents(db: Db, filter: Filter<OutboxRow>): Promise<Envelope[]> {
  const rows = db.collection<OutboxRow>(OUTBOX).find(filter).sort({ arrived: 1, _id: 1 });
  return (await rows.toArray()).map(({ body }) => JSON.parse(body));
}

/** Does the relay's work for the events that a service both publishes and consumes. @returns whether there were any */
async function deliverOwnEvents(
  service: Isolated,
  name: string,
  delivered: Set<string>,
): Promise<boolean> {
  const { consumes = [], events: own = {} } = registry.contract(name) ?? {};
  const types = Object.keys(own).filter((type) =>
    consumes.some((pattern) => matches(pattern, type)),
  );
  if (types.length === 0) return false;
  const events = await readEvents(service.db, {
    eventType: { $in: types },
    _id: { $nin: [...delivered] },
  });
  for (const { eventId, eventType, version, payload } of events) {
    delivered.add(eventId);
    await service.deliver(eventType, payload, { eventId, version });
  }
  return events.length > 0;
}
