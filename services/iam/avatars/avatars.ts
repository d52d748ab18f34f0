/**
 * Stores profile pictures. A picture is small enough for one MongoDB document, and is deleted together with its
 * account.
 */

import { canLookUpInAnyBuilding } from "#shared/access/rights";
import type { Actor } from "#shared/actor";
import type { PictureDoc } from "#shared/files/inline-pictures";
import { declareCollection } from "#shared/mongo/collection";
import { listMemberships, type UserDoc } from "../model.ts";

export const AVATARS = "avatars";
export const avatars = declareCollection<PictureDoc>(AVATARS);

export const canSeeAvatar = (
  actor: Actor,
  user: Pick<UserDoc, "_id" | "residencies" | "roles">,
): boolean =>
  user._id === actor.userId ||
  canLookUpInAnyBuilding(actor, {
    roles: user.roles,
    memberships: listMemberships(user),
  });
