import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import type { Actor } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { viewOf } from "#shared/view";
import { publishCorrection } from "../../../documents/basics/audit.ts";
import { isIban, normalizeIban, toIbanEndings } from "../../../documents/basics/iban.ts";
import { IbanInvalidError } from "../../../documents/invoices/errors.ts";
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
      if (fields.iban !== before?.iban)
        announceIban(tx, actor, before?.iban, fields.iban);
      return viewAccount({ _id: actor.userId, ...fields });
    });
  },
);

/** Publishes the change for the e-mail to the provider, and for the audit log of each building that has admitted them. */
function announceIban(
  tx: Tx<"billing">,
  { userId, roles }: Actor,
  before: string | undefined,
  after: string,
): void {
  tx.publish(
    "payout_account.changed",
    { userId, ...toIbanEndings(before, after) },
    { aggregateId: userId },
  );
  for (const { role, buildingId } of roles)
    if (role === "provider" && buildingId !== null)
      publishCorrection(tx, "payout_account_changed", { _id: userId, buildingId });
}
