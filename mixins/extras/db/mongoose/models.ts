/**
 * Patches Mongoose's model methods, so that a transaction knows of them from their start. Validation and hooks run
 * before the database operation, so the transaction must wait for them. Saved documents are also remembered, to restore
 * them after a rollback.
 */

import { findMongooseRun } from "../../../base/mongo/scope.ts";
import { getField } from "../../../base/util/values/get-field.ts";
import { rememberSaved } from "./restore-documents.ts";
import type { Entity, Mongoose } from "./types.ts";
import { wrapMethod } from "./wrap-method.ts";

type SavedEntityLister<T> = (self: T, args: unknown[]) => readonly Entity[];

export function trackModels(
  { Model, Query, Aggregate }: Mongoose,
  joinsTransactions: (mongoose: unknown) => boolean,
): void {
  const track = <T extends object>(
    target: T,
    methods: readonly string[],
    findModel: (self: T) => unknown,
    listSavedEntities: SavedEntityLister<T> = () => [],
  ): void => {
    for (const method of methods)
      wrapMethod(target, method, (self, args, original) => {
        const run = findMongooseRun();
        if (!run || !joinsTransactions(Object(findModel(self)).db?.base))
          return original();
        for (const entity of listSavedEntities(self, args))
          rememberSaved(run.attempt, entity);
        return run.track(Promise.resolve(original()));
      });
  };
  const identity = (model: object): object => model;
  track(
    Model.prototype,
    ["save", "$save"],
    (entity) => entity.constructor,
    (entity) => [entity],
  );
  track(Model, ["bulkSave"], identity, (_, [entities]) => entities as Entity[]);
  track(Model, ["create", "insertMany", "bulkWrite"], identity);
  track(Query.prototype, ["exec"], (query) => getField(query, "model"));
  track(Aggregate.prototype, ["exec"], (aggregate) => getField(aggregate, "_model"));
}
