import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { viewOf } from "#shared/view";
import { completePostingsOf } from "../../books/complete-postings.ts";
import { knownSettings } from "../../invoicing/house.ts";
import { checkManages } from "../../invoicing/repository.ts";
import { closeUntil } from "../close.ts";
import { PeriodSchema } from "../contract.ts";
import { periods } from "../repository.ts";

const viewPeriod = viewOf(PeriodSchema);

export const closePeriod = implement(
  "billing.closePeriod",
  async ({ params: { id, until }, actor, store, call, now }) => {
    checkManages(actor, id);
    await knownSettings({ db: store.db, call, now }, id);
    await completePostingsOf(store.db, id);
    return store.inTransaction(
      async (tx) => viewPeriod(await closeUntil(tx, id, until)),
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
