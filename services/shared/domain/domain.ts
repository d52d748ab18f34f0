/**
 * Builds a Moleculer service from a domain's contract and the implementations of its actions, event handlers and jobs.
 * This file only connects those parts. The contract determines the validation, the access checks and the fields of each
 * result.
 */
import type { ActionSchema, Service, ServiceBroker, ServiceSchema } from "moleculer";
import {
  type AnyJobKind,
  consumerMixin,
  type Handlers,
  jobsMixin,
  outboxMixin,
  SetupError,
} from "#backbone";
import { getField } from "#backbone/basics";
import { asServiceSchema, createTools, Migrations, startStep } from "#backbone/support";
import type { Contract } from "#shared/contract";
import { readsMixin } from "#shared/mongo/reads";
import { buildActionSchema } from "./action.ts";
import type { AnyImplementation } from "./implement.ts";
import { operatorActions } from "./operator-actions.ts";
import type { CheckedContract, OptionalParts, Parts } from "./parts.ts";
import { depsMixin } from "./tools.ts";
import { TypeBoxValidator } from "./validator.ts";

interface DomainService extends Service {
  migrations?: Migrations;
}

/**
 * The actions, handlers and jobs of a domain, without type checks against the contract. It is for contracts that are
 * created at run time.
 */
export interface LooseParts extends Omit<OptionalParts<string>, "jobs"> {
  actions?: Readonly<Record<string, AnyImplementation>>;
  handlers?: Handlers;
  jobs?: readonly AnyJobKind<never>[];
}

/**
 * Builds the Moleculer service of a domain from its contract and its implementation.
 * @throws Error if the implemented actions differ from the contract's, or if an action has the name of one of the
 * operator actions that every domain gets
 */
export function domain<const C extends Contract>(
  contract: C & CheckedContract<C>,
  parts: Parts<C>,
): ServiceSchema {
  return domainOf(contract, parts as object);
}

export function domainOf(contract: Contract, parts: LooseParts): ServiceSchema {
  const { service } = contract;
  const { actions = {}, handlers = {}, reads, jobs = [], migrations = [] } = parts;
  const schemas: Record<string, ActionSchema> = {};
  for (const [name, def] of Object.entries(contract.actions)) {
    const implementation = actions[name];
    if (!implementation) throw new Error(`${service}.${name} has no implementation.`);
    schemas[name] = buildActionSchema(
      service,
      name,
      def,
      implementation,
      parts.buildingSources,
    );
  }
  const undeclaredAction = Object.keys(actions).find(
    (name) => !Object.hasOwn(contract.actions, name),
  );
  if (undeclaredAction)
    throw new Error(
      `${service}.${undeclaredAction} is implemented, but not in the contract of ${service}.`,
    );
  const reservedName = Object.keys(schemas).find((name) =>
    Object.hasOwn(operatorActions, name),
  );
  if (reservedName)
    throw new Error(
      `${service}.${reservedName} has the name of one of the backbone's actions.`,
    );
  return asServiceSchema(service, {
    metadata: { migrations: migrations.length },
    mixins: [
      ...(contract.consumes.length > 0 ? [consumerMixin()] : []),
      ...(jobs.length > 0 ? [jobsMixin({ kinds: jobs, pools: parts.pools })] : []),
      ...(reads === undefined ? [] : [readsMixin(reads)]),
      outboxMixin(),
      depsMixin<string>(parts),
    ],
    consumes: handlers,
    whilePaused: contract.whilePaused,
    actions: { ...schemas, ...operatorActions },
    // This check can't wait for `created`, because Moleculer compiles the actions' parameters before that hook.
    merged(this: Service) {
      if (!(this.broker.validator instanceof TypeBoxValidator))
        throw new SetupError(
          `The domain ${service} needs a broker with the validator and the middlewares of moleculer.config.ts`,
          "in a test, start it with setUpService(schema) from test/support/services/service.ts",
        );
    },
    async started(this: DomainService) {
      const { broker, logger } = this;
      const { backbone } = broker;
      const db = backbone.database(service);
      await startStep(broker, () => parts.indexes?.(db, backbone));
      const store = backbone.store(service, { actorId: `system:${service}` });
      const steps = migrations.map((migrate) => () => migrate(db, logger, store));
      if (steps.length > 0) this.migrations = new Migrations(db, steps, logger);
      const countSharedMigrations = (): number => fewestMigrations(broker, service);
      await startStep(broker, () => this.migrations?.start(countSharedMigrations));
      await startStep(broker, () =>
        parts.prepare?.(backbone, logger, createTools(this).deps),
      );
    },
    async stopped(this: DomainService) {
      await this.migrations?.stop();
    },
  });
}

/**
 * Returns the number of migrations that all running nodes of a service know. During a rolling upgrade, this is the
 * number that the node with the oldest release knows.
 */
export function fewestMigrations(broker: ServiceBroker, service: string): number {
  const runningServices: { name: string; metadata?: unknown }[] =
    broker.registry.getServiceList({
      onlyAvailable: true,
    });
  const counts = runningServices
    .filter(({ name }) => name === service)
    .map(({ metadata }) => Number(getField(metadata, "migrations") ?? 0));
  return Math.min(...counts);
}
