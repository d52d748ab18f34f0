import { defineSecondErasureJob } from "#backbone/support";
import { domain } from "#shared/domain/domain";
import * as actions from "./actions/index.ts";
import { search } from "./contract.ts";
import "./deps.ts";
import { ensureIndex } from "./generation.ts";
import { onDocument } from "./handlers/on-document.ts";
import { onUserDeleted } from "./handlers/on-user-deleted.ts";
import { completeIndex } from "./migrations/complete-index.ts";
import { pruneJob } from "./prune.ts";
import { dropJob, rebuildJob } from "./rebuild.ts";
import { renewIfOutdated, renewJob } from "./renewal.ts";
import { forgetOwner } from "./repository.ts";

export default domain(search, {
  indexes: ensureIndex,
  migrations: [completeIndex],
  deps: ({ backbone }) => ({ languages: backbone.env.SEARCH_LANGUAGES }),
  prepare: renewIfOutdated,
  jobs: [
    rebuildJob,
    dropJob,
    renewJob,
    pruneJob,
    defineSecondErasureJob<"search">(forgetOwner),
  ],
  actions,
  handlers: { ...onDocument, ...onUserDeleted },
});
