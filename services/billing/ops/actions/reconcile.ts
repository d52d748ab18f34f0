import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { payments } from "../../card-payments/repository.ts";
import { filterOf } from "../filters.ts";
import { BEGUN, differencesOf, withProviderState } from "../reconcile.ts";

export const reconcile = implement(
  "billing.reconcile",
  async ({ params, store, deps }) => {
    const page = await findPage(
      payments(store.db),
      { ...BEGUN, ...filterOf(params) },
      params,
      (payment) => payment,
    );
    const both = await withProviderState(store.db, deps, page.items);
    const items = both.map(({ payment, provider, refunded, seen }) => ({
      paymentId: payment._id,
      provider: provider.name,
      ref: provider.ref,
      differences: differencesOf(payment, refunded, seen),
    }));
    const differing = items.filter(({ differences }) => differences.length > 0);
    return { checked: items.length, items: differing, nextCursor: page.nextCursor };
  },
);
