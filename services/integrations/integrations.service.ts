import { createLeavingHandler } from "#shared/access/holdings";
import { domain } from "#shared/domain/domain";
import * as actions from "./actions/index.ts";
import { integrations } from "./contract.ts";
import { deliver, WEBHOOK_QUEUE } from "./deliver.ts";
import { createDeps } from "./deps.ts";
import { onEvent } from "./handlers/on-event.ts";
import { onUserDeleted } from "./handlers/on-user-deleted.ts";
import { holdings } from "./holdings.ts";
import { ensureIndexes } from "./repository.ts";

export default domain(integrations, {
  indexes: ensureIndexes,
  deps: createDeps,
  jobs: [deliver],
  pools: () => [{ concurrency: 8, lanes: { [WEBHOOK_QUEUE]: 1 } }],
  actions,
  handlers: {
    ...onEvent,
    "user.role_changed": createLeavingHandler(holdings),
    ...onUserDeleted,
  },
});
