/**
 * Defines the middleware `mongooseTransactions()`, which makes Mongoose models use the transaction inside which they
 * are called.
 */

import type { Middleware, ServiceBroker } from "moleculer";
import { mongooseEnabledClients } from "../../../base/mongo/scope.ts";
import { SetupError } from "../../../base/util/errors/setup-error.ts";
import { getField } from "../../../base/util/values/get-field.ts";
import { redirectCollections } from "./collections.ts";
import { rejectDriverWrites } from "./driver-writes.ts";
import { trackModels } from "./models.ts";
import { restoreDocuments } from "./restore-documents.ts";
import { CONNECTING, type Mongoose } from "./types.ts";

const instances = new Set<Mongoose>();
const patchedModelClasses = new WeakSet<object>();

export const joinsTransactions = (mongoose: unknown): boolean =>
  instances.has(mongoose as Mongoose);
const isMongooseClient = (client: unknown): boolean =>
  [...instances].some(({ connections }) =>
    connections.some((connection) => connection.getClient() === client),
  );

/**
 * Creates a middleware that makes your Mongoose models part of the library's transactions, without passing them a
 * session. List it after `backbone()`.
 * @example new ServiceBroker({ middlewares: [backbone(options), mongooseTransactions(mongoose)] })
 * @throws SetupError if the argument is not Mongoose 8 or 9
 */
export function mongooseTransactions(instance: { version: string }): Middleware {
  // `connection.base` is the real Mongoose instance, even if the caller has passed the namespace of `import * as
  // mongoose`.
  const mongoose = getField(getField(instance, "connection"), "base") as
    | Mongoose
    | undefined;
  if (!mongoose || !/^[89]\./.test(mongoose.version))
    throw new SetupError(
      "mongooseTransactions() needs Mongoose 8 or 9",
      mongoose
        ? `install one of them instead of ${mongoose.version}`
        : 'pass it the default export of "mongoose"',
    );
  instances.add(mongoose);
  if (!patchedModelClasses.has(mongoose.Model)) {
    patchedModelClasses.add(mongoose.Model);
    redirectCollections(mongoose, joinsTransactions);
    trackModels(mongoose, joinsTransactions);
    restoreDocuments(mongoose);
    rejectDriverWrites(mongoose, isMongooseClient);
  }
  return {
    name: "MongooseTransactions",
    created({ backbone }: ServiceBroker) {
      if (!backbone)
        throw new SetupError(
          "mongooseTransactions() has found no backbone",
          "list it after backbone() in the broker's middlewares",
        );
      mongooseEnabledClients.add(backbone.client);
    },
    async starting() {
      const pendingConnections = mongoose.connections.filter(
        (connection) => connection.readyState === CONNECTING,
      );
      await Promise.allSettled(
        pendingConnections.map((connection) => connection.asPromise()),
      );
    },
  };
}
