import { domain } from "#shared/domain/domain";
import * as actions from "./actions/index.ts";
import { bills } from "./bills/parts.ts";
import { completePostings } from "./books/complete-postings.ts";
import { books } from "./books/parts.ts";
import { redateReversals } from "./books/redate-reversals.ts";
import { connect } from "./connect/parts.ts";
import { billing } from "./contract.ts";
import { createDeps } from "./deps.ts";
import { onUserDeleted } from "./handlers/on-user-deleted.ts";
import { invoicing } from "./invoicing/parts.ts";
import { ensureLedgerIndexes } from "./ledger.ts";
import { ops } from "./ops/parts.ts";
import { sampleBilling } from "./ops/sample.ts";
import { payers } from "./payers/parts.ts";
import { payments } from "./payments/parts.ts";
import { PAYMENTS } from "./payments/repository.ts";
import { payouts } from "./payouts/parts.ts";
import { ensurePeriodIndexes } from "./periods/repository.ts";

const parts = [payments, connect, invoicing, payers, books, payouts] as const;

export default domain(billing, {
  reads: PAYMENTS,
  indexes: async (db) => {
    await Promise.all([
      ensureLedgerIndexes(db),
      ensurePeriodIndexes(db),
      bills.indexes(db),
      ...parts.map(({ indexes }) => indexes(db)),
    ]);
  },
  prepare: async ({ database }, _logger, deps) =>
    sampleBilling(database("billing"), deps),
  migrations: [completePostings, payers.migration, redateReversals],
  deps: createDeps,
  pools: () => payments.pools,
  jobs: [
    ...payments.jobs,
    ...connect.jobs,
    ...invoicing.jobs,
    ...payers.jobs,
    ...payouts.jobs,
    ...bills.jobs,
  ],
  actions,
  handlers: {
    ...onUserDeleted,
    ...payments.handlers,
    ...invoicing.handlers,
    ...payers.handlers,
    ...payouts.handlers,
    ...ops.handlers,
  },
});
