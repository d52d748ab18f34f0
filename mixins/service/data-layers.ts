/** Finds the ways to MongoDB whose writes would survive a rollback, or whose errors the library would not recognise. */
import { createRequire } from "node:module";
import type { Service, ServiceBroker } from "moleculer";
import { BSON, MongoClient } from "mongodb";
import { ambientClients } from "../mongo/scope.ts";
import { SetupError } from "../util/errors/setup-error.ts";
import { getField } from "../util/values/part-of.ts";

const ADD_MIDDLEWARE =
  'add mongooseTransactions(mongoose), from "@residents/backbone/mongoose", to the middlewares';

/** @throws SetupError */
export function checkDataLayer(service: Service): void {
  const has = (method: string): boolean =>
    typeof getField(service, method) === "function";
  if (has("_create") && !getField(getField(service.schema, "adapter"), "writesEvents"))
    throw new SetupError(
      `With its adapter, moleculer-db would change the entities of ${service.name} without events`,
      getField(service.schema, "model")
        ? 'set adapter: new MongooseOutboxAdapter(uri), from "@residents/backbone/mongoose"'
        : 'set adapter: new OutboxAdapter(), from "@residents/backbone/db"',
    );
  if (has("createEntity") && has("getAdapter"))
    service.logger.warn(
      `${service.name} uses @moleculer/database, which does not join transactions: its writes survive a rollback, and a handler may repeat them. Remedy: write through tx.collection() in transactions and handlers.`,
    );
}

/** Any module may use a model, so the only sign is that Mongoose is loaded. */
export function checkMongoose(broker: ServiceBroker): void {
  if (ambientClients.has(broker.backbone.client)) return;
  const files = Object.keys(createRequire(process.execPath).cache);
  if (
    files.some((file) =>
      /node_modules[\\/]mongoose[^\\/]*[\\/]lib[\\/]mongoose\.js$/.test(file),
    )
  )
    broker.logger.warn(
      `Mongoose is loaded, but its models do not join transactions: their writes survive a rollback, and a handler may repeat them. Remedy: ${ADD_MIDDLEWARE}.`,
    );
}

/** @throws SetupError if the client can't send the values of our copy of the driver */
export function checkClient(broker: ServiceBroker, client: MongoClient): void {
  const pkFactory = client.options?.pkFactory;
  if (client instanceof MongoClient) return;
  const remedy = `give mongoUrl instead; for Mongoose, also ${ADD_MIDDLEWARE}`;
  try {
    BSON.serialize({ id: pkFactory?.createPk() });
  } catch {
    throw new SetupError(
      "mongoClient is from another major version of the driver",
      remedy,
    );
  }
  broker.logger.warn(
    `mongoClient is from another copy of the driver, so conflicts and duplicates are taken for failures. Remedy: ${remedy}.`,
  );
}
