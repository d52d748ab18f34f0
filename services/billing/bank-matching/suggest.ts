/** What a transfer that waits might be. */
import type { Static } from "typebox";
import type { Tx } from "#backbone";
import type { SuggestionsSchema } from "../bank-files/contract.ts";
import { type TransferDoc, viewTransfer } from "../bank-files/model.ts";
import { loadNeighbours, loadUnbooked } from "../bank-files/shared-account.ts";
import { findSettings, invoices } from "../invoices/repository.ts";
import { Book } from "../payers/book.ts";
import { splitName } from "../payers/name-words.ts";
import { accounts, OWED } from "../payers/repository.ts";
import { standingsOf } from "../payers/standing.ts";
import { expectedFor, nearTo } from "./expected.ts";
import { findNumbers, referencesOf } from "./named.ts";
import { suggestReturns } from "./returns.ts";

type Suggestions = Static<typeof SuggestionsSchema>;
type Reason = Suggestions["accounts"][number]["reasons"][number];

const MOST = 10;
const WEIGHTS: Readonly<Record<Reason, number>> = {
  invoice: 8,
  iban: 6,
  name: 3,
  amount: 2,
};

async function accountsFor(
  tx: Tx<"billing">,
  transfer: TransferDoc,
): Promise<Suggestions["accounts"]> {
  const { buildingId, amount, currency, iban, text } = transfer;
  const found = await accounts(tx)
    .find({ buildingId }, { projection: { name: 1, ibans: 1, unitIds: 1 } })
    .toArray();
  const standings = await standingsOf(tx, { buildingId });
  // Monthly fees are equal, and a payment is for the oldest of them.
  const options = {
    projection: { accountId: 1 },
    sort: { issuedAt: 1, _id: 1 },
  } as const;
  const words = [
    { reference: { $in: referencesOf(transfer) } },
    { number: { $in: findNumbers(text) } },
  ];
  const rest = { $eq: ["$total", { $add: ["$paid", "$credited", amount] }] };
  const [named, fitting] = [
    await invoices(tx).find({ buildingId, $or: words }, options).toArray(),
    await invoices(tx)
      .find({ buildingId, currency, ...OWED, $expr: rest }, options)
      .toArray(),
  ].map((some) => Map.groupBy(some, ({ accountId }) => accountId));
  const standingOf = new Map(
    standings.flatMap((one) => (one.currency === currency ? [[one.accountId, one]] : [])),
  );
  const written = new Set(splitName(`${transfer.name ?? ""} ${text}`));
  const scored = found.map(({ _id: accountId, name, ibans, unitIds }) => {
    const { open = 0, credit = 0 } = standingOf.get(accountId) ?? {};
    const shared = splitName(name).filter((word) => written.has(word)).length;
    const holds: Record<Reason, boolean | undefined> = {
      invoice: named?.has(accountId),
      iban: iban !== null && ibans.includes(iban),
      name: shared > 0,
      amount: fitting?.has(accountId) || (amount > 0 ? open : -credit) === amount,
    };
    const reasons = (Object.keys(holds) as Reason[]).filter((reason) => holds[reason]);
    const [invoice] = named?.get(accountId) ?? fitting?.get(accountId) ?? [];
    const score = reasons.reduce((sum, reason) => sum + WEIGHTS[reason], shared);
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
  return scored
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score)
    .slice(0, MOST);
}

export async function suggestionsFor(
  tx: Tx<"billing">,
  transfer: TransferDoc,
): Promise<Suggestions> {
  const { amount, buildingId } = transfer;
  const settings = await findSettings(tx, buildingId);
  const expected = await expectedFor(tx, new Book(tx.now), settings, [transfer]);
  const credits = amount < 0 ? await suggestReturns(tx, transfer) : [];
  const neighbours = await loadNeighbours(tx, settings);
  const rest = (await loadUnbooked(tx, neighbours, [transfer]))(transfer);
  const left = rest * Math.sign(amount) || amount;
  return {
    rest,
    accounts: await accountsFor(tx, { ...transfer, amount: left }),
    recorded: nearTo(transfer, expected)
      .sort((a, b) => Number(b.amount === amount) - Number(a.amount === amount))
      .slice(0, MOST),
    credits: credits.slice(0, MOST).map(viewTransfer),
  };
}
