/** Shows what a payout run would pay, and every exception to it, because a run can't be undone. */
import type { Tx } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { loadSettings } from "../../../documents/invoices/repository.ts";
import { toSeller } from "../../../documents/invoices/settings.ts";
import { loadDueEarnings, loadTransferFailures } from "../../payouts/due.ts";
import { type EarningDoc, viewEarning } from "../../payouts/model.ts";
import { isLeftOutOfFile, needsPayerAddress } from "../../payouts/sepa-countries.ts";
import {
  findPayableByBank,
  groupByPayoutSource,
  loadPayoutAccounts,
} from "../../payouts/sources.ts";
import { loadProviderDebts } from "../provider-debts.ts";

const viewWithProvider = (earning: EarningDoc) => ({
  ...viewEarning(earning),
  providerId: earning.providerId,
});

export const previewPayoutRun = implement(
  "billing.previewPayoutRun",
  ({ params: { id }, actor, store }) => {
    if (!isManagerOf(actor, id)) throw new NotFoundError("The building");
    return store.inTransaction(async (tx) => {
      const settings = await loadSettings(tx, id);
      const buildingIban = settings && toSeller(settings).iban;
      const items = await listDueJobs(tx, id, buildingIban);
      const hasSepaFile = items.some(
        ({ way, canPayByBank, isByHand, currency }) =>
          (way === "bank" || canPayByBank) && !isByHand && currency === "EUR",
      );
      const debts = await loadProviderDebts(tx, { buildingId: id });
      return {
        items,
        ...(debts.length > 0 && { debts: debts.map(viewWithProvider) }),
        ...(hasSepaFile &&
          buildingIban &&
          needsPayerAddress(buildingIban) && { lacksAddress: true }),
      };
    });
  },
);

async function listDueJobs(
  tx: Tx<"billing">,
  buildingId: string,
  buildingIban: string | null,
) {
  const dueEarnings = await loadDueEarnings(tx, buildingId);
  const { byBank, byTransfer } = await groupByPayoutSource(tx, dueEarnings);
  const rejections = await loadTransferFailures(tx, buildingId);
  const payableByBank = await findPayableByBank(tx, dueEarnings, rejections);
  const accounts = await loadPayoutAccounts(tx, dueEarnings);
  const findAccount = ({ providerUserId }: EarningDoc) =>
    accounts.find(({ _id }) => _id === providerUserId);
  const choosePayoutMethod = (
    dueEarning: EarningDoc,
  ): "provider" | "bank" | "no_account" | "held" => {
    if (byTransfer.some(({ earning }) => earning === dueEarning)) return "provider";
    if (!byBank.includes(dueEarning)) return "held";
    return findAccount(dueEarning) ? "bank" : "no_account";
  };
  return dueEarnings.map((earning) => {
    const way = choosePayoutMethod(earning);
    const canPayByBank = payableByBank.includes(earning);
    const account = (way === "bank" || canPayByBank) && findAccount(earning);
    const isByHand =
      account && isLeftOutOfFile(earning.currency, account.iban, buildingIban);
    return {
      ...viewWithProvider(earning),
      way,
      ...(isByHand && { isByHand }),
      ...(rejections.has(earning._id) && {
        transferFailure: rejections.get(earning._id) ?? "",
        canPayByBank,
      }),
    };
  });
}
