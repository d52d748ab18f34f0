/**
 * Defines the document in which a service stores its copy of a name. The highest version wins, so the events that carry
 * names may arrive in any order.
 */
import type { AnyBulkWriteOperation } from "mongodb";
import { declareCollection } from "#shared/mongo/collection";

export const NAMES = "names";
export const names = declareCollection<NameDoc>(NAMES);

export interface NameDoc {
  /** The id of the named object, such as a person, a unit or a building. */
  _id: string;
  /**
   * The name. It is null if the person has deleted their account, or if the service that owns the object doesn't know
   * this id.
   */
  name: string | null;
  /** The version that the person, unit or building had when it got this name. */
  version: number;
}

/** The version of a deleted name. It is higher than every real version, so a late event can't restore the name. */
const DELETED_VERSION = Number.MAX_SAFE_INTEGER;
export const toDeletedName = (personId: string): NameDoc => ({
  _id: personId,
  name: null,
  version: DELETED_VERSION,
});

/**
 * Builds a bulk operation that stores the name unless the stored copy has the same or a higher version. MongoDB
 * compares the versions in one atomic update, so concurrent writes can't leave the older name in place.
 */
export function buildUpsertIfNewer(doc: NameDoc): AnyBulkWriteOperation<NameDoc> {
  const isUpToDate = { $gte: [{ $ifNull: ["$version", -1] }, doc.version] };
  const update = [{ $replaceWith: { $cond: [isUpToDate, "$$ROOT", { $literal: doc }] } }];
  return { updateOne: { filter: { _id: doc._id }, update, upsert: true } };
}
