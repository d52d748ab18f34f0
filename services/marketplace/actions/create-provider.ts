import { newId } from "#backbone/basics";
import { isDuplicateKey } from "#backbone/support";
import { implement } from "#shared/domain/implement";
import { checkPhone } from "#shared/formats/phone";
import { ProviderExistsError } from "../providers/errors.ts";
import { publishCreated } from "../providers/events.ts";
import { newProvider, viewProvider } from "../providers/model.ts";
import { providers } from "../repository.ts";

export const createProvider = implement(
  "marketplace.createProvider",
  async ({ params, actor, store }) => {
    if (params.phone) await checkPhone(params.phone);
    try {
      return await store.inTransaction(async (tx) => {
        const provider = newProvider(newId(), actor.userId, params, tx.now);
        if (
          await providers(tx).findOne(
            { userId: actor.userId },
            { projection: { _id: 1 } },
          )
        )
          throw new ProviderExistsError();
        await providers(tx).insertOne(provider);
        publishCreated(tx, provider, actor.userId);
        return viewProvider(provider, actor);
      });
    } catch (error) {
      throw isDuplicateKey(error) ? new ProviderExistsError() : error;
    }
  },
);
