import { implement } from "#shared/domain/implement";
import { DEFAULT_CURRENCY } from "#shared/money";
import { billingSettings } from "../../../documents/invoices/repository.ts";

export const currenciesOf = implement(
  "billing.currenciesOf",
  async ({ params: { buildingIds }, store }) => {
    const settings = await billingSettings(store.db)
      .find({ _id: { $in: buildingIds } }, { projection: { currency: 1 } })
      .toArray();
    const currencies = new Map(settings.map(({ _id, currency }) => [_id, currency]));
    return {
      currencies: buildingIds.map((buildingId) => ({
        buildingId,
        currency: currencies.get(buildingId) ?? DEFAULT_CURRENCY,
      })),
    };
  },
);
