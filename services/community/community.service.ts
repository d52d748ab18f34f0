import { domain } from "#shared/domain/domain";
import { deleteOrphanedFiles } from "#shared/files/file";
import * as actions from "./actions/index.ts";
import { community } from "./contract.ts";
import { dropFileJob } from "./files/files.ts";
import { onAi } from "./handlers/on-ai.ts";
import { onResident } from "./handlers/on-resident.ts";
import { onUser } from "./handlers/on-user.ts";
import { onUserDeleted } from "./handlers/on-user-deleted.ts";
import { addSortKeys } from "./migrations/add-sort-keys.ts";
import { fileCleaning } from "./migrations/clean-files.ts";
import { eraseFlagNotes } from "./migrations/erase-flag-notes.ts";
import { lowercaseBlockIds, lowercaseRoleIds } from "./migrations/lowercase-ids.ts";
import { postTimerJob } from "./notices/post-timers.ts";
import { ensureIndexes, FILES } from "./repository.ts";

export default domain(community, {
  buildingSources: {
    "/moderation/cases": { collection: "cases" },
  },
  indexes: ensureIndexes,
  migrations: [
    addSortKeys,
    lowercaseBlockIds,
    lowercaseRoleIds,
    eraseFlagNotes,
    fileCleaning.migration,
  ],
  async prepare({ database, clock }) {
    await deleteOrphanedFiles(database("community"), FILES, clock(), [
      "_id",
      "contentId",
    ]);
  },
  deps: ({ backbone: { env } }) => ({ hasWritingLimits: env.RATE_LIMIT_PER_MINUTE > 0 }),
  jobs: [postTimerJob, dropFileJob, fileCleaning.job],
  actions,
  handlers: {
    ...onAi,
    ...onUser,
    ...onUserDeleted,
    ...onResident,
  },
});
