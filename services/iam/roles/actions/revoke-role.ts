import type { Tx } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { endDeputies, endNamedBy } from "../../deputies/terms.ts";
import { BuildingManagerError, OwnRoleError } from "../../errors.ts";
import { publishRoleChanged } from "../../facts.ts";
import { endInvitations } from "../../invitations/staff-invitations.ts";
import { roleGrant, sameGrant } from "../../model.ts";
import { changeUser, endSessions, keepAnAdmin } from "../../repository.ts";
import { MANAGERS, type ManagerDoc } from "../managers.ts";

export const revokeRole = implement(
  "iam.revokeRole",
  async ({ deps, params, actor, store }) => {
    if (params.id === actor.userId) throw new OwnRoleError();
    const grant = roleGrant(params.role, params.buildingId);
    await store.inTransaction(async (tx) => {
      const changed = await changeUser(tx, params.id, ({ roles, sessionVersion }) => {
        if (!roles.some((role) => sameGrant(role, grant)))
          throw new NotFoundError("The role");
        return {
          roles: roles.filter((role) => !sameGrant(role, grant)),
          sessionVersion: sessionVersion + 1,
        };
      });
      await endSessions(tx, params.id);
      await endInvitations(tx, changed);
      if (grant.role === "admin") {
        await keepAnAdmin(tx);
        await endNamedBy(tx, deps, changed, actor.userId);
      }
      if (grant.role === "manager" && grant.buildingId !== null) {
        await refuseNamed(tx, params.id, grant.buildingId);
        await endDeputies(tx, deps, params.id, grant.buildingId, actor.userId);
      }
      publishRoleChanged(tx, changed, grant, "revoked", actor.userId);
    });
    deps.sessionChanged(params.id);
    return {};
  },
);

/**
 * residency stores the building's manager, so revoking the role would cause a contradiction. @throws
 * BuildingManagerError
 */
async function refuseNamed(
  tx: Tx<"iam">,
  userId: string,
  buildingId: string,
): Promise<void> {
  const named = await tx
    .collection<ManagerDoc>(MANAGERS)
    .findOne({ _id: buildingId, managerId: userId });
  if (named) throw new BuildingManagerError(named._id);
}
