import { checkVersion, NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { viewOf } from "#shared/view";
import { isIban, normalizeIban } from "../../basics/iban.ts";
import { IbanInvalidError } from "../../invoices/errors.ts";
import { payoutAccounts } from "../repository.ts";
import { AccountSchema } from "../schemas.ts";

const viewAccount = viewOf(AccountSchema);

export const getPayoutAccount = implement(
  "billing.getPayoutAccount",
  async ({ actor, store }) => {
    const account = await payoutAccounts(store.db).findOne({ _id: actor.userId });
    if (!account) throw new NotFoundError("The payout account");
    return viewAccount(account);
  },
);

export const putPayoutAccount = implement(
  "billing.putPayoutAccount",
  async ({ params, actor, store, ifMatch }) => {
    const { holder, iban } = params;
    if (!isIban(iban)) throw new IbanInvalidError();
    return store.inTransaction(async (tx) => {
      const accountCollection = payoutAccounts(tx);
      const before = await accountCollection.findOne({ _id: actor.userId });
      if (before) checkVersion(before, ifMatch);
      const versionFields = {
        version: (before?.version ?? 0) + 1,
        createdAt: before?.createdAt ?? tx.now,
        updatedAt: tx.now,
      };
      const fields = { holder, iban: normalizeIban(iban), ...versionFields };
      await accountCollection.updateOne(
        { _id: actor.userId },
        { $set: fields },
        { upsert: true },
      );
      return viewAccount({ _id: actor.userId, ...fields });
    });
  },
);
