import { hasRole as holds } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { toActor } from "../../model.ts";
import { findUser } from "../../repository.ts";

/**
 * Returns whether the user has one of the roles in the building. A role counts here even if the user can't use it yet
 * because they lack a required second factor, so that the user keeps their webhooks and assigned tickets. To check what
 * a user may do right now, use `iam.authenticate` or `iam.getActor`.
 */
export const hasRole = implement("iam.hasRole", async ({ params, store }) => {
  const user = await findUser(store.db, params.userId);
  return {
    allowed: user !== null && holds(toActor(user, ""), params.buildingId, params.roles),
  };
});

export const rolesOf = implement("iam.rolesOf", async ({ params, store }) => ({
  roles: (await findUser(store.db, params.userId))?.roles ?? null,
}));
