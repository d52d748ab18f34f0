/** Profile pictures, small enough for a document and deleted together with the account. */

import type { Binary } from "mongodb";
import { canFindAnywhere } from "#shared/access/rights";
import type { Actor } from "#shared/actor";
import { declareCollection } from "#shared/mongo/collection";
import { membershipsOf, type UserDoc } from "../model.ts";

export const AVATARS = "avatars";
export const avatars = declareCollection<AvatarDoc>(AVATARS);

/** The `_id` is the userId. */
export interface AvatarDoc {
  _id: string;
  /** WebP. */
  picture: Binary;
  /** Changes with the picture. */
  tag: string;
}

export const isNeighbour = (
  actor: Actor,
  user: Pick<UserDoc, "_id" | "residencies" | "roles">,
): boolean =>
  user._id === actor.userId ||
  canFindAnywhere(actor, { roles: user.roles, memberships: membershipsOf(user) });
