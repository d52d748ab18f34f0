/** The bookkeeping part of the service. */
import { ensureBookIndexes } from "./repository.ts";

export const books = {
  indexes: ensureBookIndexes,
};
