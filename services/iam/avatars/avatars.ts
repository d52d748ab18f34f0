/** Profile pictures, small enough for a document and deleted together with the account. */

import { canFindAnywhere } from "#shared/access/rights";
import type { Actor } from "#shared/actor";
import type { PictureDoc } from "#shared/files/inline-pictures";
import { declareCollection } from "#shared/mongo/collection";
import { membershipsOf, type UserDoc } from "../model.ts";

export const AVATARS = "avatars";
export const avatars = declareCollection<PictureDoc>(AVATARS);

export const isNeighbour = (
  actor: Actor,
  user: Pick<UserDoc, "_id" | "residencies" | "roles">,
): boolean =>
  user._id === actor.userId ||
  canFindAnywhere(actor, { roles: user.roles, memberships: membershipsOf(user) });
