/**
 * Books a payout of the provider, or its failure, between the clearing account and `payouts_in_transit`. Only a bank
 * statement moves the bank account. A payout of the installation's own account is divided by the movements in it.
 */
import type { JobKind, NewJob, Settle, Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { ProviderRefusedError } from "../card-payments/errors.ts";
import { PROVIDER_LANE } from "../card-payments/look.ts";
import type { Purse } from "../card-payments/model.ts";
import type { Movement, SeenPayout } from "../card-payments/provider.ts";
import { untilRefused } from "../card-payments/retries.ts";
import { payoutsInTransit } from "../ledger/accounts.ts";
import { getClearingAccount } from "../ledger/card-entries.ts";
import { credit, debit, postEntries } from "../ledger/postings.ts";
import { arrivalJob } from "./arrival.ts";
import type { Share } from "./model.ts";
import { withOwners } from "./movements.ts";
import { providerPayouts } from "./repository.ts";

const KIND = "book-payout";

interface Data {
  purse: Purse;
  /** The building for what belongs to no payment. */
  home: string;
  movement: Movement;
  payout: SeenPayout;
  /** From the pages that were read so far. */
  shares: Share[];
  after?: string;
}

const jobOf = (data: Data): NewJob<Data> => ({
  kind: KIND,
  key: data.movement.ref,
  lane: PROVIDER_LANE,
  data,
});

/** No job for a movement that is no payout. */
export const payoutJob = (
  purse: Purse,
  home: string,
  movement: Movement,
): NewJob<Data>[] =>
  movement.payout
    ? [jobOf({ purse, home, movement, payout: movement.payout, shares: [] })]
    : [];

const sumOf = (shares: readonly Share[]): number =>
  shares.reduce((sum, { amount }) => sum + amount, 0);
const negated = (shares: readonly Share[]): Share[] =>
  shares.map(({ buildingId, amount }) => ({ buildingId, amount: -amount }));
const merged = (shares: readonly Share[]): Share[] =>
  [...Map.groupBy(shares, ({ buildingId }) => buildingId)]
    .map(([buildingId, parts]) => ({ buildingId, amount: sumOf(parts) }))
    .filter(({ amount }) => amount !== 0);

export const bookPayout: JobKind<"billing", Data> = {
  kind: KIND,
  run: async ({ data }, { deps }): Promise<Settle<"billing">> => {
    const { purse, payout, after } = data;
    if (purse.account !== undefined || payout.items !== "listed")
      return (tx) => book(tx, data);
    const page = await deps
      .providerOf(purse.name)
      .movements({ of: { payout: payout.ref }, after })
      .catch((error: unknown) => {
        if (error instanceof ProviderRefusedError) return { items: [], next: undefined };
        throw error;
      });
    return async (tx) => {
      const items = page.items.filter((one) => one.payout?.ref !== payout.ref);
      const shares = merged([...data.shares, ...(await sharesOf(tx, items))]);
      if (page.next === undefined) return book(tx, { ...data, shares });
      await tx.reschedule(jobOf({ ...data, shares, after: page.next }));
    };
  },
  ...untilRefused,
};

async function sharesOf(tx: Tx<"billing">, items: readonly Movement[]): Promise<Share[]> {
  const failed = await providerPayouts(tx)
    .find({
      ref: {
        $in: items.flatMap(({ payout, amount }) => (amount > 0 && payout?.ref) || []),
      },
    })
    .toArray();
  const owned = (await withOwners(tx, items)).flatMap(
    ({ movement, payment, transfer }) => {
      const buildingId = (payment ?? transfer)?.buildingId;
      return buildingId ? [{ buildingId, amount: movement.amount - movement.fee }] : [];
    },
  );
  return [...owned, ...failed.flatMap(({ shares }) => shares)];
}

/** A payout's two movements, the second being its failure, may be booked in either order. */
async function book(
  tx: Tx<"billing">,
  { purse, home, movement, payout, shares: found }: Data,
): Promise<void> {
  const payouts = providerPayouts(tx);
  const { ref, arrivesAt, marks } = payout;
  const { currency, at } = movement;
  const known = await payouts.findOne({ ref });
  const amount = Math.abs(movement.amount);
  const shares =
    known?.shares ??
    merged([...found, { buildingId: home, amount: amount - sumOf(found) }]);
  const isBack = movement.amount > 0;
  await postEntries(
    tx,
    (isBack ? negated(shares) : shares).map(({ buildingId, amount: part }) => ({
      cause: `provider.${isBack ? "payout_failed" : "payout"}/${ref}/${buildingId}`,
      lines: [debit(payoutsInTransit, part), credit(getClearingAccount(purse), part)],
      subject: { type: "provider" as const, id: buildingId },
      currency,
      buildingId,
      movedOn: at,
    })),
  );
  if (known) {
    if (isBack && known.status !== "failed")
      await payouts.updateOne(
        { ref },
        { $set: { status: "failed", updatedAt: tx.now }, $inc: { version: 1 } },
      );
    return;
  }
  const _id = newId();
  await payouts.insertOne({
    _id,
    provider: purse.name,
    ref,
    buildingId: purse.account === undefined ? null : home,
    amount,
    currency,
    shares,
    status: isBack ? "failed" : "in_transit",
    arrivesAt,
    marks,
    version: 1,
    createdAt: tx.now,
    updatedAt: tx.now,
  });
  if (!isBack) await tx.schedule(arrivalJob(_id));
}
