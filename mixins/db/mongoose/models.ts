/** Tells the attempt what a model does around its operations: validation and hooks take time, and saving changes a document. */
import { findAmbient } from "../../mongo/ambient.ts";
import { partOf } from "../../util/values/part-of.ts";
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
        const attempt = findAmbient()?.attempt;
        if (!attempt || !takesPart(Object(findModel(self)).db?.base)) return original();
        for (const entity of listSaved(self, args)) attempt.onRollback(remember(entity));
        return attempt.track(Promise.resolve(original()));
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
  track(Query.prototype, ["exec"], (query) => partOf(query, "model"));
  track(Aggregate.prototype, ["exec"], (aggregate) => partOf(aggregate, "_model"));
}

/**
 * A saved document counts as unchanged, so the next attempt would not write it.
 * @returns the function that marks its changes as unsaved again
 */
function remember(entity: Entity): () => void {
  const { isNew } = entity;
  const { versionKey } = entity.$__schema.options;
  const version = versionKey && entity.get(versionKey);
  const versioning = entity.$__.version;
  const changes = entity
    .directModifiedPaths()
    .map((path) => ({ path, atomics: { ...findAtomics(entity, path) } }));
  return () => {
    entity.isNew = isNew;
    entity.$__.version = versioning;
    if (versionKey) {
      entity.set(versionKey, version);
      entity.unmarkModified(versionKey);
    }
    for (const { path, atomics } of changes) {
      entity.markModified(path);
      const noted = findAtomics(entity, path) ?? {};
      for (const operator of Object.keys(noted)) delete noted[operator];
      Object.assign(noted, atomics);
    }
  };
}

/** The `$push`, `$pull` and so on that an array has noted for the next save. */
function findAtomics(entity: Entity, path: string): Record<string, unknown> | undefined {
  const value = entity.get(path, null, { getters: false });
  const read = partOf(value, "$atomics");
  return typeof read === "function" ? read.call(value) : undefined;
}
