import { implement } from "#shared/domain/implement";
import { keepRole } from "../../deputies/terms.ts";
import { OwnRoleError } from "../../errors.ts";
import { publishRoleChanged } from "../../facts.ts";
import { roleGrant, sameGrant, type UserDoc, viewUser } from "../../model.ts";
import { changeUser, endSessions } from "../../repository.ts";

export const grantRole = implement(
  "iam.grantRole",
  async ({ deps: { sessionChanged }, params, actor, ifMatch, store, call }) => {
    if (params.id === actor.userId) throw new OwnRoleError();
    const grant = roleGrant(params.role, params.buildingId);
    // Throws NotFoundError if the building does not exist, because the role would have no meaning.
    if (grant.buildingId !== null)
      await call("residency.getBuilding", { id: grant.buildingId });
    const view = await store.inTransaction(async (tx) => {
      const withGrant = ({ roles, sessionVersion }: UserDoc) => ({
        roles: [...roles.filter((role) => !sameGrant(role, grant)), grant],
        sessionVersion: sessionVersion + 1,
      });
      const changed = await changeUser(tx, params.id, withGrant, ifMatch);
      if (grant.role === "manager" && grant.buildingId !== null)
        await keepRole(tx, params.id, grant.buildingId);
      await endSessions(tx, params.id);
      publishRoleChanged(tx, changed, grant, "granted", actor.userId);
      return viewUser(changed);
    });
    sessionChanged(params.id);
    return view;
  },
);
