import { hasRole as holds } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { actorOf } from "../../model.ts";
import { findUser } from "../../repository.ts";

/**
 * Whether somebody was appointed, also if `SECOND_FACTOR_FOR` withholds their permissions at the moment: their webhooks
 * and assigned tickets remain. Permissions to act come from `authenticate` and `getActor`.
 */
export const hasRole = implement("iam.hasRole", async ({ params, store }) => {
  const user = await findUser(store.db, params.userId);
  return {
    allowed: user !== null && holds(actorOf(user, ""), params.buildingId, params.roles),
  };
});
