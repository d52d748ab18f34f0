/**
 * A fault suite process. It runs the product or probe services in SERVICES with the product's broker options.
 * FAULT_DOMAIN selects the contracts (domains.ts).
 */
import { ServiceBroker, type ServiceSchema } from "moleculer";
import type { Db } from "mongodb";
import type { EventMeta } from "#backbone";
import { readSettings } from "#shared/settings/env";
import type { TransactionOptions } from "../../../mixins/outbox/tx.ts";
import { brokerOptions } from "../../../moleculer.config.ts";
import { SHARED } from "./documents.ts";
import { contractsOf, type Domain } from "./domains.ts";
import { answerForMemory } from "./live-memory.ts";
import { probeServices } from "./services.ts";

// Exit with the runner, so that no orphan process remains.
process.on("disconnect", () => process.exit(1));

answerForMemory();
const { FAULT_DOMAIN, FAULT_SHARED_DATABASE } = process.env;
const contracts = contractsOf(FAULT_DOMAIN as Domain);
const env = readSettings(contracts);
const broker = new ServiceBroker(brokerOptions(env, contracts));
if (FAULT_SHARED_DATABASE) shareDatabase(FAULT_SHARED_DATABASE.split(","));
for (const name of env.SERVICES) {
  const schema =
    probeServices[name] ??
    (await import(`../../../services/${name}/${name}.service.ts`)).default;
  broker.createService(
    typeof schema === "function" ? (schema(broker) as ServiceSchema) : schema,
  );
}
await broker.start();
process.send?.("ready");

/** Puts consumers in one database, to test that inbox keys distinguish them. */
function shareDatabase(services: readonly string[]): void {
  const { backbone } = broker;
  const { database: own, transactionOptions } = backbone;
  const database = (service: string): Db =>
    own(services.includes(service) ? SHARED : service);
  Object.assign(backbone, {
    database,
    transactionOptions: (service: string, cause: EventMeta): TransactionOptions => ({
      ...transactionOptions(service, cause),
      db: database(service),
    }),
  });
}
