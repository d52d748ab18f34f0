import { domain } from "#shared/domain/domain";
import * as actions from "./actions/index.ts";
import { things } from "./contract.ts";
import { onUserDeleted } from "./handlers/on-user-deleted.ts";
import { ensureIndexes, THINGS } from "./repository.ts";

export default domain(things, {
  reads: THINGS,
  indexes: ensureIndexes,
  actions,
  handlers: { ...onUserDeleted },
});
