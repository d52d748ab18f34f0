/** The bookkeeping part of the service. */
import * as actions from "./actions/index.ts";
import { ensureBookIndexes } from "./repository.ts";

export const books = {
  actions,
  indexes: ensureBookIndexes,
};
