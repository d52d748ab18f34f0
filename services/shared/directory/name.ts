/** A service's copy of a name. The newest version wins, so events may arrive in any order. */
import type { AnyBulkWriteOperation } from "mongodb";
import { declareCollection } from "#shared/mongo/collection";

export const NAMES = "names";
export const names = declareCollection<NameDoc>(NAMES);

export interface NameDoc {
  /** Id of the person, unit or building. */
  _id: string;
  /** null: a person who has deleted the account, or an object unknown to its owner. */
  name: string | null;
  /** Version of the person, unit or building that had this name. */
  version: number;
}

/** Higher than every version, so that a deleted name stays deleted. */
const FOR_EVER = Number.MAX_SAFE_INTEGER;
export const gone = (personId: string): NameDoc => ({
  _id: personId,
  name: null,
  version: FOR_EVER,
});

/** A single server-side operation, so that simultaneous writes can't leave the older name. */
export function putNewest(doc: NameDoc): AnyBulkWriteOperation<NameDoc> {
  const isKnown = { $gte: [{ $ifNull: ["$version", -1] }, doc.version] };
  const update = [{ $replaceWith: { $cond: [isKnown, "$$ROOT", { $literal: doc }] } }];
  return { updateOne: { filter: { _id: doc._id }, update, upsert: true } };
}
