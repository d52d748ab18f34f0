/** The house-fee part of the service. */

import type { Db } from "mongodb";
import { chargeByItself } from "./by-itself.ts";
import { checkRuns, onOccupancy } from "./check-runs.ts";
import { issueRun } from "./issue-run.ts";
import { ensureFeeIndexes } from "./repository.ts";
import { creditRun } from "./undo-run.ts";

export const fees = {
  handlers: onOccupancy,
  jobs: [issueRun, creditRun, chargeByItself, checkRuns],
  indexes: (db: Db): Promise<void> => ensureFeeIndexes(db),
};
