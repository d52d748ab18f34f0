/** Money that the ledger has on the bank account before a statement shows it. The statement must not book it again. */
import type { Static } from "typebox";
import { DAY_MS } from "#backbone/basics";
import type { ExpectedSchema } from "../bank-files/contract.ts";
import type { TransferDoc } from "../bank-files/model.ts";
import { transfers } from "../bank-files/repository.ts";
import { dayIn, dayPlus, daysFrom } from "../basics/days.ts";
import type { SettingsDoc } from "../invoices/settings.ts";
import { bank } from "../ledger/accounts.ts";
import { postings } from "../ledger/postings.ts";
import type { Book } from "../payers/book.ts";
import { signed } from "../payers/item.ts";
import { loadAccounts } from "../payers/load.ts";
import { items, type Writer } from "../payers/repository.ts";
import { runs } from "../payouts/repository.ts";

/** A manager's day and the bank's may differ by a weekend. */
export const SAME_DAYS = 3;
/** Less than half a month, so that last month's fee is not taken for this month's. */
export const NEAR_DAYS = 14;

export interface Expected extends Static<typeof ExpectedSchema> {
  /** The other side's bank accounts, as far as they are known. */
  ibans: string[];
  /** Whether only the day can differ: it is a transfer, and no cheque. */
  isTransfer: boolean;
}

/** A payout run is on a statement as a whole, `{run}`, or in its parts, `{run}/{provider}`. */
export const overlaps = (a: string, b: string): boolean =>
  a === b || a.startsWith(`${b}/`) || b.startsWith(`${a}/`);

/** Those that go the same way in the same currency, the nearest day first. Pure. */
export function nearTo(transfer: TransferDoc, all: readonly Expected[]): Expected[] {
  const gap = ({ day }: Expected): number => Math.abs(daysFrom(day, transfer.day));
  return all
    .filter(
      (one) => one.currency === transfer.currency && one.amount * transfer.amount > 0,
    )
    .filter((one) => gap(one) <= NEAR_DAYS)
    .sort((a, b) => gap(a) - gap(b));
}

interface Span {
  $gte: string;
  $lte: string;
}

async function recorded(
  tx: Writer,
  book: Book,
  filter: { buildingId: string; day: Span },
  accountIds: readonly string[] | undefined,
): Promise<Expected[]> {
  const found = await items(tx)
    .find({
      ...filter,
      ...(accountIds && {
        $or: [{ accountId: { $in: [...accountIds] } }, { side: "debt" }],
      }),
      isManual: true,
      way: { $in: ["transfer", "cheque"] },
      transferId: null,
      takenBack: 0,
    })
    .toArray();
  await loadAccounts(
    tx,
    book,
    found.map(({ accountId }) => accountId),
  );
  return found.map((item) => {
    const { _id: id, accountId, currency, day, side, way } = item;
    const { name, ibans } = book.accounts.get(accountId);
    const kind = side === "credit" ? "receipt" : "repayment";
    const amount = signed(item);
    return {
      id,
      kind,
      accountId,
      name,
      amount,
      currency,
      day,
      ibans,
      isTransfer: way === "transfer",
    };
  });
}

/** Payout runs, and refunds that an operator has paid from the bank account. */
async function paidOut(
  tx: Writer,
  settings: SettingsDoc,
  days: Span,
): Promise<Expected[]> {
  const { _id: buildingId, house } = settings;
  const since = new Date(Date.parse(days.$gte) - DAY_MS);
  const foundRuns = await runs(tx)
    .find({ buildingId, createdAt: { $gte: since } })
    .toArray();
  const refunds = await postings(tx)
    .find({
      cause: { $regex: "^refund\\.paid_otherwise/" },
      account: bank(buildingId),
      at: { $gte: since },
    })
    .toArray();
  const usual = { accountId: null, name: null, ibans: [], isTransfer: true };
  const all: Expected[] = [
    ...foundRuns.flatMap(({ _id, payouts, amount, currency, createdAt }) => {
      const day = dayIn(createdAt, house.timeZone);
      const run = { ...usual, kind: "payout" as const, currency, day };
      const parts = payouts.map(({ providerId, holder: name, iban, amount }) => ({
        ...run,
        id: `${_id}/${providerId}`,
        name,
        amount: -amount,
        ibans: [iban],
      }));
      return parts.length > 1 ? [...parts, { ...run, id: _id, amount: -amount }] : parts;
    }),
    ...refunds.map(({ entryId: id, amount, currency, at }) => ({
      ...usual,
      id,
      kind: "refund" as const,
      amount,
      currency,
      day: dayIn(at, house.timeZone),
    })),
  ];
  if (all.length === 0) return [];
  const shown = await transfers(tx)
    .find({ confirms: { $in: all.map(({ id }) => id) } }, { projection: { confirms: 1 } })
    .toArray();
  const ids = shown.flatMap(({ confirms = [] }) => confirms);
  return all.filter(({ id }) => !ids.some((other) => overlaps(id, other)));
}

/** What no statement has shown yet, around the days of these transfers. @param accountIds limits the receipts */
export async function expectedFor(
  tx: Writer,
  book: Book,
  settings: SettingsDoc,
  transfers: readonly TransferDoc[],
  accountIds?: readonly string[],
): Promise<Expected[]> {
  const days = transfers.map(({ day }) => day).sort();
  const day = {
    $gte: dayPlus(days[0] ?? "", -NEAR_DAYS),
    $lte: dayPlus(days.at(-1) ?? "", NEAR_DAYS),
  };
  return [
    ...(await recorded(tx, book, { buildingId: settings._id, day }, accountIds)),
    ...(transfers.some(({ amount }) => amount < 0)
      ? await paidOut(tx, settings, day)
      : []),
  ];
}
