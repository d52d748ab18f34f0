import { domain } from "#shared/domain/domain";
import { zonesJob } from "./accounts/correct-time-zones.ts";
import { deleteAgain } from "./accounts/delete-account.ts";
import { ensureFirstAdmin } from "./accounts/first-admin.ts";
import { forgetAddress } from "./accounts/forget-address.ts";
import * as actions from "./actions/index.ts";
import { iam, SESSION_CHANGED } from "./contract.ts";
import { createDeps, KEYS_CHANGED } from "./deps.ts";
import { deputyTimer } from "./deputies/terms.ts";
import { onBuilding } from "./handlers/on-building.ts";
import { onProviderUpdated } from "./handlers/on-provider-updated.ts";
import { onResident } from "./handlers/on-resident.ts";
import { ensureIndexes } from "./indexes.ts";
import { dropUnbackedInvitations } from "./invitations/staff-invitations.ts";
import { resetJob } from "./passwords/reset.ts";
import { lowerRoleIds } from "./roles/lower-role-ids.ts";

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
