import type { Tx } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { BuildingManagerError, OwnRoleError } from "../../errors.ts";
import { buildRoleGrant } from "../../model.ts";
import { dismiss } from "../appointments.ts";
import { managers } from "../managers.ts";

export const revokeRole = implement(
  "iam.revokeRole",
  async ({ deps, params, actor, store }) => {
    if (params.id === actor.userId) throw new OwnRoleError();
    const grant = buildRoleGrant(params.role, params.buildingId);
    await store.inTransaction(async (tx) => {
      if (grant.role === "manager" && grant.buildingId !== null)
        await checkNotMainManager(tx, params.id, grant.buildingId);
      if (!(await dismiss(tx, deps, params.id, { grant, actorId: actor.userId })))
        throw new NotFoundError("The role");
    });
    return {};
  },
);

/**
 * Checks that the user is not the building's main manager (its `managerId`). Otherwise the residency service would name
 * a manager who lacks the manager role.
 * @throws BuildingManagerError
 */
async function checkNotMainManager(
  tx: Tx<"iam">,
  userId: string,
  buildingId: string,
): Promise<void> {
  const mainManager = await managers(tx).findOne({ _id: buildingId, managerId: userId });
  if (mainManager) throw new BuildingManagerError(mainManager._id);
}
