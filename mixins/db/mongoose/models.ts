/** Tells the attempt what a model does around its operations: validation and hooks take time, and saving changes a document. */

import { findAmbient } from "../../mongo/scope.ts";
import { getField } from "../../util/values/part-of.ts";
import { rememberSaved } from "./restore-documents.ts";
import type { Entity, Mongoose } from "./types.ts";
import { wrapMethod } from "./wrap-method.ts";

type ListSaved<T> = (self: T, args: unknown[]) => readonly Entity[];

export function trackModels(
  { Model, Query, Aggregate }: Mongoose,
  takesPart: (mongoose: unknown) => boolean,
): void {
  const track = <T extends object>(
    target: T,
    methods: readonly string[],
    findModel: (self: T) => unknown,
    listSaved: ListSaved<T> = () => [],
  ): void => {
    for (const method of methods)
      wrapMethod(target, method, (self, args, original) => {
        const run = findAmbient();
        if (!run || !takesPart(Object(findModel(self)).db?.base)) return original();
        for (const entity of listSaved(self, args)) rememberSaved(run.attempt, entity);
        return run.track(Promise.resolve(original()));
      });
  };
  const itself = (model: object): object => model;
  track(
    Model.prototype,
    ["save", "$save"],
    (one) => one.constructor,
    (one) => [one],
  );
  track(Model, ["bulkSave"], itself, (_, [all]) => all as Entity[]);
  track(Model, ["create", "insertMany", "bulkWrite"], itself);
  track(Query.prototype, ["exec"], (query) => getField(query, "model"));
  track(Aggregate.prototype, ["exec"], (aggregate) => getField(aggregate, "_model"));
}
