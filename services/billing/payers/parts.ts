/** The part of the service that keeps payer accounts. */
import { openAccounts } from "./adopt.ts";
import { joinAccount, onResident } from "./join.ts";
import { nameAccount } from "./name.ts";
import { ensurePayerIndexes } from "./repository.ts";

export const payers = {
  handlers: onResident,
  jobs: [joinAccount, nameAccount],
  indexes: ensurePayerIndexes,
  migration: openAccounts,
};
