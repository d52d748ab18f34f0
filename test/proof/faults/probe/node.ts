/**
 * The program of a node in the fault tests. It runs the product services or test services that SERVICES lists, with the
 * product's broker options. FAULT_DOMAIN selects the service contracts to load.
 */
import { ServiceBroker, type ServiceSchema } from "moleculer";
import type { Db } from "mongodb";
import type { EventMeta } from "#backbone";
import { readSettings } from "#shared/settings/env";
import type { TransactionOptions } from "../../../../mixins/outbox/tx.ts";
import { brokerOptions } from "../../../../moleculer.config.ts";
import { serveCrashRequests } from "./crash-requests.ts";
import { SHARED } from "./documents.ts";
import { type Domain, selectContracts } from "./domains.ts";
import { serveMemoryRequests } from "./live-memory.ts";
import { probeServices } from "./services.ts";

// Exits when the parent process exits, so that no orphan process remains.
process.on("disconnect", () => process.exit(1));

serveMemoryRequests();
serveCrashRequests();
const { FAULT_DOMAIN, FAULT_SHARED_DATABASE } = process.env;
const contracts = selectContracts(FAULT_DOMAIN as Domain);
const env = readSettings(contracts);
const broker = new ServiceBroker(brokerOptions(env, contracts));
if (FAULT_SHARED_DATABASE) shareDatabase(FAULT_SHARED_DATABASE.split(","));
for (const name of env.SERVICES) {
  const schema =
    probeServices[name] ??
    (await import(`../../../../services/${name}/${name}.service.ts`)).default;
  broker.createService(
    typeof schema === "function" ? (schema(broker) as ServiceSchema) : schema,
  );
}
await broker.start();
process.send?.("ready");

/** Makes these consumers use one common database, to test that their inbox keys don't collide. */
function shareDatabase(services: readonly string[]): void {
  const { backbone } = broker;
  const { database: defaultDatabase, transactionOptions } = backbone;
  const database = (service: string): Db =>
    defaultDatabase(services.includes(service) ? SHARED : service);
  Object.assign(backbone, {
    database,
    transactionOptions: (service: string, cause: EventMeta): TransactionOptions => ({
      ...transactionOptions(service, cause),
      db: database(service),
    }),
  });
}
