/** Profile pictures, small enough for a document and deleted together with the account. */
import type { Binary, Db } from "mongodb";
import { type Actor, belongsTo } from "#shared/actor";
import type { UserDoc } from "../model.ts";

export const AVATARS = "avatars";

/** The `_id` is the userId. */
export interface AvatarDoc {
  _id: string;
  /** WebP. */
  picture: Binary;
  /** Changes with the picture. */
  tag: string;
}
export const avatars = (db: Db) => db.collection<AvatarDoc>(AVATARS);

/** Lives or works in one of the caller's buildings. */
export const isNeighbour = (
  actor: Actor,
  { _id, residencies, roles }: Pick<UserDoc, "_id" | "residencies" | "roles">,
) =>
  _id === actor.userId ||
  [...residencies.filter(({ verified }) => verified), ...roles].some(
    ({ buildingId }) => buildingId !== null && belongsTo(actor, buildingId),
  );
