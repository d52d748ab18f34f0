import { domain } from "#shared/domain/domain";
import { dropOrphans } from "#shared/files/file";
import * as actions from "./actions/index.ts";
import { community } from "./contract.ts";
import { dropFileJob } from "./files/files.ts";
import { onAi } from "./handlers/on-ai.ts";
import { onResident } from "./handlers/on-resident.ts";
import { onUser } from "./handlers/on-user.ts";
import { onUserDeleted } from "./handlers/on-user-deleted.ts";
import { lowerBlockIds, lowerRoleIds } from "./lower-ids.ts";
import { postJob } from "./notices/post-timers.ts";
import { ensureIndexes, FILES, placePosts } from "./repository.ts";

export default domain(community, {
  indexes: ensureIndexes,
  migrations: [placePosts, lowerBlockIds, lowerRoleIds],
  async prepare({ database, clock }) {
    await dropOrphans(database("community"), FILES, clock(), ["_id", "contentId"]);
  },
  deps: ({ backbone: { env } }) => ({ isLimited: env.RATE_LIMIT_PER_MINUTE > 0 }),
  jobs: [postJob, dropFileJob],
  actions,
  handlers: {
    ...onAi,
    ...onUser,
    ...onUserDeleted,
    ...onResident,
  },
});
