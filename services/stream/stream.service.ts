import { defineSecondErasureJob } from "#backbone/support";
import { domain } from "#shared/domain/domain";
import * as actions from "./actions/index.ts";
import { stream } from "./contract.ts";
import { createDeps } from "./deps.ts";
import { onChange } from "./handlers/on-change.ts";
import { ensureIndexes, forgetPerson } from "./repository.ts";

export default domain(stream, {
  indexes: ensureIndexes,
  deps: createDeps,
  jobs: [defineSecondErasureJob<"stream">(forgetPerson)],
  actions,
  handlers: onChange,
});
