/** `mongooseTransactions()`: models take part in the transaction in whose function they are used. */

import type { Middleware, ServiceBroker } from "moleculer";
import { ambientClients } from "../../mongo/scope.ts";
import { SetupError } from "../../util/errors/setup-error.ts";
import { asMiddleware } from "../../util/process/moleculer.ts";
import { getField } from "../../util/values/part-of.ts";
import { redirectCollections } from "./collections.ts";
import { warnOfDriverWrites } from "./driver-writes.ts";
import { trackModels } from "./models.ts";
import { restoreDocuments } from "./restore-documents.ts";
import { CONNECTING, type Mongoose } from "./types.ts";

const instances = new Set<Mongoose>();
const wrapped = new WeakSet<object>();

export const takesPart = (mongoose: unknown): boolean =>
  instances.has(mongoose as Mongoose);
const isTheirs = (client: unknown): boolean =>
  [...instances].some(({ connections }) =>
    connections.some((one) => one.getClient() === client),
  );

/**
 * @example new ServiceBroker({ middlewares: [backbone(options), mongooseTransactions(mongoose)] })
 * @throws SetupError
 */
export function mongooseTransactions(instance: { version: string }): Middleware {
  // Also finds the instance behind `import * as mongoose`.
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
  if (!wrapped.has(mongoose.Model)) {
    wrapped.add(mongoose.Model);
    redirectCollections(mongoose, takesPart);
    trackModels(mongoose, takesPart);
    restoreDocuments(mongoose);
    warnOfDriverWrites(mongoose, isTheirs);
  }
  return asMiddleware({
    name: "MongooseTransactions",
    created({ backbone }: ServiceBroker) {
      if (!backbone)
        throw new SetupError(
          "mongooseTransactions() has found no backbone",
          "list it after backbone() in the broker's middlewares",
        );
      ambientClients.add(backbone.client);
    },
    async starting() {
      const opening = mongoose.connections.filter((one) => one.readyState === CONNECTING);
      await Promise.allSettled(opening.map((one) => one.asPromise()));
    },
  });
}
