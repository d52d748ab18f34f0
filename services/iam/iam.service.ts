import { domain } from "#shared/domain/domain";
import { correctTimeZonesJob } from "./accounts/correct-time-zones.ts";
import { deleteAgainJob } from "./accounts/delete-account.ts";
import { ensureFirstAdmin } from "./accounts/first-admin.ts";
import { forgetAddressJob } from "./accounts/forget-address.ts";
import * as actions from "./actions/index.ts";
import { iam, SESSION_CHANGED } from "./contract.ts";
import { createDeps, KEYS_CHANGED } from "./deps.ts";
import { deputyTimer } from "./deputies/terms.ts";
import { onBuilding } from "./handlers/on-building.ts";
import { onProviderUpdated } from "./handlers/on-provider-updated.ts";
import { onResident } from "./handlers/on-resident.ts";
import { ensureIndexes } from "./indexes.ts";
import { checkTermJob, scheduleTermChecks } from "./migrations/check-terms.ts";
import { completeAccounts, completeSessions } from "./migrations/complete-accounts.ts";
import { deleteOrphanedInvitations } from "./migrations/delete-orphaned-invitations.ts";
import { lowercaseRoleBuildingIds } from "./migrations/lowercase-building-ids.ts";
import { removeOverwrittenPasswords } from "./migrations/remove-overwritten-passwords.ts";
import { scheduleRetiredBuildings } from "./migrations/retired-buildings.ts";
import { resetJob } from "./passwords/reset.ts";
import { dismissWorkerJob, retiredBuildingsJob } from "./roles/retired-buildings.ts";

export default domain(iam, {
  indexes: ensureIndexes,
  migrations: [
    lowercaseRoleBuildingIds,
    deleteOrphanedInvitations,
    removeOverwrittenPasswords,
    scheduleTermChecks,
    scheduleRetiredBuildings,
    completeAccounts,
    completeSessions,
  ],
  prepare: ensureFirstAdmin,
  deps: createDeps,
  broadcasts: {
    async [KEYS_CHANGED]({ loadSecrets, cache }) {
      const { keys } = await loadSecrets();
      await keys.reload();
      // Clears the cached tokens, because the key that signed them may have been revoked.
      cache.clear();
    },
    [SESSION_CHANGED]: ({ cache }, { userId }: { userId: string }) => cache.drop(userId),
  },
  jobs: [
    resetJob,
    forgetAddressJob,
    deleteAgainJob,
    deputyTimer,
    checkTermJob,
    correctTimeZonesJob,
    retiredBuildingsJob,
    dismissWorkerJob,
  ],
  actions,
  handlers: {
    ...onResident,
    ...onBuilding,
    ...onProviderUpdated,
  },
});
