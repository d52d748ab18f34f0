import { domain } from "#shared/domain/domain";
import * as actions from "./actions/index.ts";
import { iam, SESSION_CHANGED } from "./contract.ts";
import { zonesJob } from "./correct-zones.ts";
import { deleteAgain } from "./delete-account.ts";
import { createDeps, KEYS_CHANGED } from "./deps.ts";
import { deputyTimer } from "./deputies.ts";
import { ensureFirstAdmin } from "./first-admin.ts";
import { forgetAddress } from "./forget-address.ts";
import { onBuilding } from "./handlers/on-building.ts";
import { onProviderUpdated } from "./handlers/on-provider-updated.ts";
import { onResident } from "./handlers/on-resident.ts";
import { lowerRoleIds } from "./lower-role-ids.ts";
import { ensureIndexes } from "./repository.ts";
import { resetJob } from "./reset.ts";
import { dropUnbackedInvitations } from "./staff-invitations.ts";

export default domain(iam, {
  indexes: ensureIndexes,
  migrations: [lowerRoleIds, dropUnbackedInvitations],
  prepare: ensureFirstAdmin,
  deps: createDeps,
  broadcasts: {
    async [KEYS_CHANGED]({ secrets, cache }) {
      const { keys } = await secrets();
      await keys.reload();
      // Tokens signed with a previous key may no longer be valid.
      cache.clear();
    },
    [SESSION_CHANGED]: ({ cache }, { userId }: { userId: string }) => cache.drop(userId),
  },
  jobs: [resetJob, forgetAddress, deleteAgain, deputyTimer, zonesJob],
  actions,
  handlers: {
    ...onResident,
    ...onBuilding,
    ...onProviderUpdated,
  },
});
