/**
 * Builds a Moleculer service from a contract with its actions, handlers and jobs. It only connects them: validation,
 * access and result projection follow from the contract.
 */
import type { ActionSchema, Service, ServiceBroker, ServiceSchema } from "moleculer";
import {
  type AnyJobKind,
  consumerMixin,
  type Handlers,
  jobsMixin,
  outboxMixin,
} from "#backbone";
import { getField } from "#backbone/basics";
import { asServiceSchema, createTools, Migrations, startStep } from "#backbone/support";
import type { Contract } from "#shared/contract";
import { readsMixin } from "#shared/mongo/reads";
import { actionSchema } from "./action.ts";
import type { AnyImplementation } from "./implement.ts";
import { operatorActions } from "./operator-actions.ts";
import type { Checked, Optional, Parts } from "./parts.ts";
import { depsMixin } from "./tools.ts";

interface DomainService extends Service {
  migrations?: Migrations;
}

/** The same without type checks, for contracts created at run time. */
export interface LooseParts extends Omit<Optional<string>, "jobs"> {
  actions?: Readonly<Record<string, AnyImplementation>>;
  handlers?: Handlers;
  jobs?: readonly AnyJobKind<never>[];
}

/** @throws Error if an action has the name of one of the backbone's actions */
export function domain<const C extends Contract>(
  contract: C & Checked<C>,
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
    schemas[name] = actionSchema(service, name, def, implementation);
  }
  const stray = Object.keys(actions).find(
    (name) => !Object.hasOwn(contract.actions, name),
  );
  if (stray)
    throw new Error(
      `${service}.${stray} is implemented, but not in the contract of ${service}.`,
    );
  const taken = Object.keys(schemas).find((name) => Object.hasOwn(operatorActions, name));
  if (taken)
    throw new Error(`${service}.${taken} has the name of one of the backbone's actions.`);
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
    async started(this: DomainService) {
      const { broker, logger } = this;
      const { backbone } = broker;
      const db = backbone.database(service);
      await startStep(broker, () => parts.indexes?.(db, backbone));
      if (migrations.length > 0) this.migrations = new Migrations(db, migrations, logger);
      const oldest = (): number => fewestMigrations(broker, service);
      await startStep(broker, () => this.migrations?.start(oldest));
      await startStep(broker, () =>
        parts.prepare?.(backbone, logger, createTools(this).deps),
      );
    },
    async stopped(this: DomainService) {
      await this.migrations?.stop();
    },
  });
}

/** The number of migrations that the oldest running node of a service knows. */
export function fewestMigrations(broker: ServiceBroker, service: string): number {
  const running: { name: string; metadata?: unknown }[] = broker.registry.getServiceList({
    onlyAvailable: true,
  });
  const counts = running
    .filter(({ name }) => name === service)
    .map(({ metadata }) => Number(getField(metadata, "migrations") ?? 0));
  return Math.min(...counts);
}
