/** The part of the service that is about bank statements. */

import type { Db } from "mongodb";
import { matchStatement } from "./match-job.ts";
import { ensureStatementIndexes } from "./repository.ts";
import { finishWithdrawal } from "./withdraw.ts";

export const bankStatements = {
  jobs: [matchStatement, finishWithdrawal],
  indexes: (db: Db): Promise<void> => ensureStatementIndexes(db),
};
