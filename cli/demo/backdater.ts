/**
 * Runs actions as if at an earlier time, to create the demo's history. The API can't backdate anything, so this starts
 * its own broker with a few services, on the real databases but with a clock that is set back. The installation's
 * normal nodes publish and handle the resulting events, and run the jobs.
 */
import { hash } from "node:crypto";
import { Readable } from "node:stream";
import {
  type BrokerOptions,
  type Middleware,
  ServiceBroker,
  type ServiceSchema,
} from "moleculer";
import { backbone } from "#backbone";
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

export interface Backdater extends AsyncDisposable {
  /**
   * Calls an action as the user `by`, with the clock set back to `at`. A future time is treated as now. Calls must not
   * overlap, because they share the clock.
   */
  call<K extends ActionName>(
    options: { at: Temporal.ZonedDateTime; by: Account; file?: Buffer },
    action: K,
    params: Omit<ParamsOf<K>, "sha256">,
  ): Promise<ResultOf<K>>;
}

/**
 * Returns a copy of a service's schema without its Moleculer event handlers. The handler of `$broker.started` would
 * start the service's job workers, which would then run the installation's real jobs with the backdated clock.
 */
const withoutWorkers = <S extends Partial<ServiceSchema>>(schema: S): S => ({
  ...schema,
  events: {},
  mixins: schema.mixins?.map(withoutWorkers) ?? [],
});

/**
 * Starts the broker that runs the backdated actions.
 * @throws Error in production
 */
export async function startBackdater(env: Env): Promise<Backdater> {
  if (env.NODE_ENV === "production") throw new Error("Production has no demo.");
  let clockOffsetMs = 0;
  const clock = (): Date => new Date(Date.now() - clockOffsetMs);
  const options = backboneOptions({ env, registry: createRegistry(contracts), clock });
  const settingsMiddleware: Middleware = {
    name: "Settings",
    created(startingBroker: ServiceBroker) {
      startingBroker.backbone.env = env;
    },
  };
  const broker = new ServiceBroker({
    logger: false,
    skipProcessEventRegistration: true,
    validator: new TypeBoxValidator(),
    middlewares: [backbone({ ...options, amqpUrl: false }), settingsMiddleware],
  } as BrokerOptions);
  for (const schema of [iam, residency, tickets, billing])
    if (broker.backbone.registry.contract(schema.name))
      broker.createService(withoutWorkers(schema));
  await broker.start();
  return {
    async call({ at, by, file }, action, params) {
      const actor = await broker.call("iam.getActor", { userId: by.id });
      clockOffsetMs = Math.max(0, Date.now() - at.epochMilliseconds);
      try {
        return await broker.call(
          action,
          { ...params, ...(file && { sha256: hash("sha256", file) }) },
          { meta: { actor }, ...(file && { stream: Readable.from([file]) }) },
        );
      } finally {
        clockOffsetMs = 0;
      }
    },
    [Symbol.asyncDispose]: () => broker.stop(),
  };
}
