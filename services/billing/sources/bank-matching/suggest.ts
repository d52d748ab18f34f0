/**
 * Suggests to a manager what an open bank transfer might be: a payer's money, an outstanding record, the payment of
 * a bill, or the reversal of a credit.
 */
import type { Static } from "typebox";
import type { Tx } from "#backbone";
import { loadAccountTotals } from "../../books/payers/balances.ts";
import { splitName } from "../../books/payers/name-words.ts";
import { accounts, UNPAID_FILTER } from "../../books/payers/repository.ts";
import {
  MAX_LINKED_RECORDS,
  type SuggestionsSchema,
} from "../../documents/bank-files/contract.ts";
import { type TransferDoc, viewTransfer } from "../../documents/bank-files/model.ts";
import {
  loadBuildingsWithSameIban,
  loadUnbookedAmounts,
} from "../../documents/bank-files/shared-account.ts";
import { findSettings, invoices } from "../../documents/invoices/repository.ts";
import { compare, countDaysApart, hasSameDirection } from "./compare.ts";
import { listPossibleNumbers, listReferences } from "./mentions.ts";
import {
  type Candidate,
  loadOpenBills,
  loadOutstandingRecords,
  viewRecord,
} from "./outstanding.ts";
import { suggestReturns } from "./returns.ts";

type Suggestions = Static<typeof SuggestionsSchema>;
type Reason = Suggestions["accounts"][number]["reasons"][number];

const MAX_SUGGESTIONS = 10;
const REASON_WEIGHTS: Readonly<Record<Reason, number>> = {
  invoice: 8,
  iban: 6,
  name: 3,
  amount: 2,
};

async function suggestAccounts(
  tx: Tx<"billing">,
  transfer: TransferDoc,
): Promise<Suggestions["accounts"]> {
  const { buildingId, amount, currency, iban, text } = transfer;
  const payerAccounts = await accounts(tx)
    .find({ buildingId }, { projection: { name: 1, ibans: 1, unitIds: 1 } })
    .toArray();
  const accountTotals = await loadAccountTotals(tx, { buildingId });
  // Sort the oldest invoice first, because monthly fees have equal amounts, and a payment is usually meant for the
  // oldest of them.
  const options = {
    projection: { accountId: 1 },
    sort: { issuedAt: 1, _id: 1 },
  } as const;
  const mentionFilters = [
    { reference: { $in: listReferences(transfer) } },
    { number: { $in: listPossibleNumbers(text) } },
  ];
  const unpaidEqualsAmount = {
    $eq: ["$total", { $add: ["$paid", "$credited", amount] }],
  };
  const [mentionedInvoices, sameAmountInvoices] = [
    await invoices(tx).find({ buildingId, $or: mentionFilters }, options).toArray(),
    await invoices(tx)
      .find(
        { buildingId, currency, ...UNPAID_FILTER, $expr: unpaidEqualsAmount },
        options,
      )
      .toArray(),
  ].map((invoiceList) => Map.groupBy(invoiceList, ({ accountId }) => accountId));
  const balanceByAccount = new Map(
    accountTotals.flatMap((balance) =>
      balance.currency === currency ? [[balance.accountId, balance]] : [],
    ),
  );
  const transferWords = new Set(splitName(`${transfer.name ?? ""} ${text}`));
  const scoredAccounts = payerAccounts.map(({ _id: accountId, name, ibans, unitIds }) => {
    const { open = 0, credit = 0 } = balanceByAccount.get(accountId) ?? {};
    const commonWordCount = splitName(name).filter((word) =>
      transferWords.has(word),
    ).length;
    const reasonApplies: Record<Reason, boolean | undefined> = {
      invoice: mentionedInvoices?.has(accountId),
      iban: iban !== null && ibans.includes(iban),
      name: commonWordCount > 0,
      amount:
        sameAmountInvoices?.has(accountId) || (amount > 0 ? open : -credit) === amount,
    };
    const reasons = (Object.keys(reasonApplies) as Reason[]).filter(
      (reason) => reasonApplies[reason],
    );
    const [invoice] =
      mentionedInvoices?.get(accountId) ?? sameAmountInvoices?.get(accountId) ?? [];
    const score = reasons.reduce(
      (sum, reason) => sum + REASON_WEIGHTS[reason],
      commonWordCount,
    );
    return {
      accountId,
      name,
      unitIds,
      open,
      reasons,
      invoiceId: invoice?._id ?? null,
      score,
    };
  });
  return scoredAccounts
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score)
    .slice(0, MAX_SUGGESTIONS);
}

/** Returns the candidates that have the transfer's direction, the most likely first. */
function rankCandidates(
  transfer: TransferDoc,
  candidates: readonly Candidate[],
): Suggestions["recorded"] {
  const score = (candidate: Candidate): number =>
    2 * Number(compare(transfer, candidate) !== "other") +
    Number(candidate.amount === transfer.amount) -
    countDaysApart(transfer, candidate) / 100_000;
  return candidates
    .filter((candidate) => hasSameDirection(transfer, candidate))
    .map((candidate) => ({ candidate, score: score(candidate) }))
    .sort((a, b) => b.score - a.score)
    .slice(0, MAX_LINKED_RECORDS)
    .map(({ candidate }) => viewRecord(candidate));
}

export async function loadSuggestions(
  tx: Tx<"billing">,
  transfer: TransferDoc,
): Promise<Suggestions> {
  const { amount, buildingId } = transfer;
  const settings = await findSettings(tx, buildingId);
  const credits = amount < 0 ? await suggestReturns(tx, transfer) : [];
  const otherBuildings = await loadBuildingsWithSameIban(tx, settings);
  const unbookedAmount = (await loadUnbookedAmounts(tx, otherBuildings, [transfer]))(
    transfer,
  );
  const remainingAmount = unbookedAmount * Math.sign(amount) || amount;
  return {
    rest: unbookedAmount,
    accounts: await suggestAccounts(tx, { ...transfer, amount: remainingAmount }),
    recorded: rankCandidates(transfer, await loadOutstandingRecords(tx, settings)),
    bills: rankCandidates(
      transfer,
      (await loadOpenBills(tx, buildingId)).filter(
        ({ from = "" }) => from <= transfer.day,
      ),
    ),
    credits: credits.slice(0, MAX_SUGGESTIONS).map(viewTransfer),
  };
}
