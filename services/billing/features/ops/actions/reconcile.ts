import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { payments } from "../../../documents/card-payments/repository.ts";
import { buildListFilter } from "../filters.ts";
import {
  findDifferences,
  loadProviderStates,
  STARTED_PAYMENTS_FILTER,
} from "../reconcile.ts";

export const reconcile = implement(
  "billing.reconcile",
  async ({ params, store, deps }) => {
    const page = await findPage(
      payments(store.db),
      { ...STARTED_PAYMENTS_FILTER, ...buildListFilter(params) },
      params,
      (payment) => payment,
    );
    const comparisons = await loadProviderStates(store.db, deps, page.items);
    const items = comparisons.map(({ payment, provider, refunded, remote }) => ({
      paymentId: payment._id,
      provider: provider.name,
      ref: provider.ref,
      differences: findDifferences(payment, refunded, remote),
    }));
    const mismatches = items.filter(({ differences }) => differences.length > 0);
    return { checked: items.length, items: mismatches, nextCursor: page.nextCursor };
  },
);
