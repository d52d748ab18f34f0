import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { checkManages } from "../../../documents/invoices/repository.ts";
import { viewProviderPayout, viewProviderTransfer } from "../model.ts";
import { providerPayouts, providerTransfers } from "../repository.ts";

export const listProviderPayouts = implement(
  "billing.listProviderPayouts",
  async ({ params, actor, store }) => {
    checkManages(actor, params.id);
    return findPage(
      providerPayouts(store.db),
      { "shares.buildingId": params.id },
      params,
      (payout) => viewProviderPayout(payout, params.id),
    );
  },
);

export const listProviderTransfers = implement(
  "billing.listProviderTransfers",
  async ({ params, actor, store }) => {
    checkManages(actor, params.id);
    return findPage(
      providerTransfers(store.db),
      { buildingId: params.id },
      params,
      viewProviderTransfer,
    );
  },
);
