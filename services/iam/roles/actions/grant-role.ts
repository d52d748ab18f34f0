import { checkVersion, NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { OwnRoleError } from "../../errors.ts";
import { roleGrant, viewUser } from "../../model.ts";
import { users } from "../../repository.ts";
import { appoint } from "../appointments.ts";

export const grantRole = implement(
  "iam.grantRole",
  async ({ deps, params, actor, ifMatch, store, call }) => {
    if (params.id === actor.userId) throw new OwnRoleError();
    const grant = roleGrant(params.role, params.buildingId);
    // Throws NotFoundError if the building does not exist, because the role would have no meaning.
    if (grant.buildingId !== null)
      await call("residency.getBuilding", { id: grant.buildingId });
    return store.inTransaction(async (tx) => {
      const user = await users(tx).findOne({ _id: params.id });
      if (!user) throw new NotFoundError("The user");
      checkVersion(user, ifMatch);
      const appointment = { grant, actorId: actor.userId, endsSessions: true } as const;
      return viewUser((await appoint(tx, deps, user._id, appointment)) ?? user);
    });
  },
);
