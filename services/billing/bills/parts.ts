/** The part of the service that is about jobs on account. */
import { ensureBillIndexes } from "./repository.ts";
import { pairBills } from "./settle.ts";

export const bills = { jobs: [pairBills], indexes: ensureBillIndexes };
