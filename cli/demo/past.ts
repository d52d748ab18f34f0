/**
 * Runs actions at an earlier time, for the demo's past. No route and no setting can backdate anything: this hosts the
 * domains itself, on their databases and with a clock of its own. The running nodes publish and handle its events,
 * and run its jobs.
 */
import { hash } from "node:crypto";
import { Readable } from "node:stream";
import type { DateTime } from "luxon";
import { type BrokerOptions, ServiceBroker, type ServiceSchema } from "moleculer";
import { backbone } from "#backbone";
import { asMiddleware } from "#backbone/support";
import type { ActionName, ParamsOf, ResultOf } from "#shared/contract";
import { createRegistry } from "#shared/domain/registry";
import { TypeBoxValidator } from "#shared/domain/validator";
import { backboneOptions } from "#shared/node/backbone";
import type { Env } from "#shared/settings/env";
import billing from "../../services/billing/billing.service.ts";
import { contracts } from "../../services/contracts.ts";
import iam from "../../services/iam/iam.service.ts";
import residency from "../../services/residency/residency.service.ts";
import tickets from "../../services/tickets/tickets.service.ts";
import type { Account } from "./client.ts";

export interface Past extends AsyncDisposable {
  /** One call at a time, because they share the clock. A time that has not come yet is taken as now. */
  call<K extends ActionName>(
    when: { at: DateTime; by: Account; file?: Buffer },
    action: K,
    params: Omit<ParamsOf<K>, "sha256">,
  ): Promise<ResultOf<K>>;
}

/** Workers begin on the event `$broker.started`. Here they would take everybody's jobs, and give them the demo's time. */
const withoutWorkers = <S extends Partial<ServiceSchema>>(schema: S): S => ({
  ...schema,
  events: {},
  mixins: schema.mixins?.map(withoutWorkers) ?? [],
});

/** @throws Error in production */
export async function openPast(env: Env): Promise<Past> {
  if (env.NODE_ENV === "production") throw new Error("Production has no demo.");
  let behindMs = 0;
  const clock = (): Date => new Date(Date.now() - behindMs);
  const options = backboneOptions({ env, registry: createRegistry(contracts), clock });
  const settings = asMiddleware({
    name: "Settings",
    created(own: ServiceBroker) {
      own.backbone.env = env;
    },
  });
  const broker = new ServiceBroker({
    logger: false,
    skipProcessEventRegistration: true,
    validator: new TypeBoxValidator(),
    middlewares: [backbone({ ...options, amqpUrl: false }), settings],
  } as BrokerOptions);
  for (const schema of [iam, residency, tickets, billing])
    if (broker.backbone.registry.contract(schema.name))
      broker.createService(withoutWorkers(schema));
  await broker.start();
  return {
    async call({ at, by, file }, action, params) {
      const actor = await broker.call("iam.getActor", { userId: by.id });
      behindMs = Math.max(0, Date.now() - at.toMillis());
      try {
        return await broker.call(
          action,
          { ...params, ...(file && { sha256: hash("sha256", file) }) },
          { meta: { actor }, ...(file && { stream: Readable.from([file]) }) },
        );
      } finally {
        behindMs = 0;
      }
    },
    [Symbol.asyncDispose]: () => broker.stop(),
  };
}
