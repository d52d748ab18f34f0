import type { Tx } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { BuildingManagerError, OwnRoleError } from "../../errors.ts";
import { roleGrant } from "../../model.ts";
import { dismiss } from "../appointments.ts";
import { managers } from "../managers.ts";

export const revokeRole = implement(
  "iam.revokeRole",
  async ({ deps, params, actor, store }) => {
    if (params.id === actor.userId) throw new OwnRoleError();
    const grant = roleGrant(params.role, params.buildingId);
    await store.inTransaction(async (tx) => {
      if (grant.role === "manager" && grant.buildingId !== null)
        await refuseNamed(tx, params.id, grant.buildingId);
      if (!(await dismiss(tx, deps, params.id, { grant, actorId: actor.userId })))
        throw new NotFoundError("The role");
    });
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
  const named = await managers(tx).findOne({ _id: buildingId, managerId: userId });
  if (named) throw new BuildingManagerError(named._id);
}
