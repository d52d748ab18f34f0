import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { viewOf } from "#shared/view";
import { periods } from "../../../books/ledger/periods.ts";
import {
  type LoadContext,
  loadOrCreateSettings,
} from "../../../documents/invoices/load-settings.ts";
import { checkManages } from "../../../documents/invoices/repository.ts";
import { checkBeforeClose } from "../check.ts";
import { checkFees, type FeeCheck } from "../check-fees.ts";
import { closeBooksUntil } from "../close.ts";
import { PeriodSchema } from "../contract.ts";

const viewPeriod = viewOf(PeriodSchema);

/**
 * Prepares the check that precedes closing an accounting period. These steps can't run in the closing transaction,
 * because they call other services.
 */
async function prepareCheck(
  context: LoadContext,
  buildingId: string,
  until: string,
): Promise<FeeCheck> {
  await loadOrCreateSettings(context, buildingId);
  return checkFees(context, buildingId, until);
}

export const checkPeriod = implement(
  "billing.checkPeriod",
  async ({ params: { id, until }, actor, store, call, now }) => {
    checkManages(actor, id);
    const feeCheck = await prepareCheck({ db: store.db, call, now }, id, until);
    return store.inTransaction((tx) => checkBeforeClose(tx, id, until, feeCheck));
  },
);

export const closePeriod = implement(
  "billing.closePeriod",
  async ({ params: { id, until }, actor, store, call, now }) => {
    checkManages(actor, id);
    const feeCheck = await prepareCheck({ db: store.db, call, now }, id, until);
    return store.inTransaction(
      async (tx) => viewPeriod(await closeBooksUntil(tx, id, until, feeCheck)),
      {
        group: `periods of ${id}`,
      },
    );
  },
);

export const listPeriods = implement(
  "billing.listPeriods",
  async ({ params, actor, store }) => {
    checkManages(actor, params.id);
    return findPage(periods(store.db), { buildingId: params.id }, params, viewPeriod);
  },
);
