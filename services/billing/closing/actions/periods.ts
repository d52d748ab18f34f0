import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { viewOf } from "#shared/view";
import { type Asking, knownSettings } from "../../invoices/load-settings.ts";
import { checkManages } from "../../invoices/repository.ts";
import { completePostingsOf } from "../../ledger/complete-postings.ts";
import { periods } from "../../ledger/periods.ts";
import { checkUntil } from "../check.ts";
import { checkFees, type FeeCheck } from "../check-fees.ts";
import { closeUntil } from "../close.ts";
import { PeriodSchema } from "../contract.ts";

const viewPeriod = viewOf(PeriodSchema);

/** The part of the check that can't run in a transaction. */
async function prepareCheck(
  asking: Asking,
  buildingId: string,
  until: string,
): Promise<FeeCheck> {
  await knownSettings(asking, buildingId);
  await completePostingsOf(asking.db, buildingId);
  return checkFees(asking, buildingId, until);
}

export const checkPeriod = implement(
  "billing.checkPeriod",
  async ({ params: { id, until }, actor, store, call, now }) => {
    checkManages(actor, id);
    const fees = await prepareCheck({ db: store.db, call, now }, id, until);
    return store.inTransaction((tx) => checkUntil(tx, id, until, fees));
  },
);

export const closePeriod = implement(
  "billing.closePeriod",
  async ({ params: { id, until }, actor, store, call, now }) => {
    checkManages(actor, id);
    const fees = await prepareCheck({ db: store.db, call, now }, id, until);
    return store.inTransaction(
      async (tx) => viewPeriod(await closeUntil(tx, id, until, fees)),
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
