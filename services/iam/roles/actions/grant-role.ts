import { checkVersion, NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { OwnRoleError } from "../../errors.ts";
import { buildRoleGrant, viewUser } from "../../model.ts";
import { users } from "../../repository.ts";
import { appoint } from "../appointments.ts";

export const grantRole = implement(
  "iam.grantRole",
  async ({ deps, params, actor, ifMatch, store, call }) => {
    if (params.id === actor.userId) throw new OwnRoleError();
    const grant = buildRoleGrant(params.role, params.buildingId);
    // Prevents a role in a building that does not exist. The call throws NotFoundError in that case.
    if (grant.buildingId !== null)
      await call("residency.getBuilding", { id: grant.buildingId });
    return store.inTransaction(async (tx) => {
      const user = await users(tx).findOne({ _id: params.id });
      if (!user) throw new NotFoundError("The user");
      checkVersion(user, ifMatch);
      // A further building gives a session no new kind of power, so the user stays logged in.
      const isFurtherBuilding = user.roles.some(
        ({ role, buildingId }) => role === grant.role && buildingId !== grant.buildingId,
      );
      const appointment = {
        grant,
        actorId: actor.userId,
        ...(!isFurtherBuilding && { endsSessions: true as const }),
      };
      return viewUser((await appoint(tx, deps, user._id, appointment)) ?? user);
    });
  },
);
