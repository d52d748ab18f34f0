import { domain } from "#shared/domain/domain";
import * as actions from "./actions/index.ts";
import { analyse } from "./analyse.ts";
import { classify, classifyComment, MODEL_POOL } from "./classify.ts";
import { ai } from "./contract.ts";
import { createDeps } from "./deps.ts";
import { onCommentStatusChanged } from "./handlers/on-comment-status-changed.ts";
import { onContent } from "./handlers/on-content.ts";
import { onMarket } from "./handlers/on-market.ts";
import { onPostStatusChanged } from "./handlers/on-post-status-changed.ts";
import { onUserDeleted } from "./handlers/on-user-deleted.ts";
import { ensureIndexes, RESULTS } from "./repository.ts";
import { summariseJob } from "./summarise.ts";

export default domain(ai, {
  reads: RESULTS,
  indexes: ensureIndexes,
  deps: createDeps,
  jobs: [analyse, classify, classifyComment, summariseJob],
  pools: () => [MODEL_POOL],
  actions,
  handlers: {
    ...onContent,
    ...onPostStatusChanged,
    ...onCommentStatusChanged,
    ...onMarket,
    ...onUserDeleted,
  },
});
