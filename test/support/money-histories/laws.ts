/** The laws of money that must hold at the end of a history. */
import { findListedDebt, sum, sumPaidBack, toShare } from "./steps.ts";

/** Returns the laws that the history has broken, each with the amounts that were found. */
export async function findBrokenLaws(house, history): Promise<string[]> {
  const { subjectId, paymentId, paid, granted, firm } = history;
  const load = (collection: string, filter: object) =>
    house.billing(collection).find(filter).toArray();
  const postings = await load("postings", {
    "subject.id": subjectId,
    cause: { $not: /^payment\.fee/ },
  });
  const [invoice] = await load("invoices", { "subject.id": subjectId, kind: "invoice" });
  const returns = await load("account_items", { paymentId, side: "debt" });
  const unpaid = sum(await load("refunds", { paymentId, status: { $ne: "succeeded" } }));
  const balance = (name: string) =>
    sum(postings.filter(({ account }) => account.startsWith(name)));
  const invoiced = invoice ? invoice.total - invoice.credited : 0;
  const debt =
    sum(returns, ({ open }) => open) + (invoice && !firm ? invoiced - invoice.paid : 0);
  // A bank takes the whole payment back, also the part that was refunded before. The resident keeps that part twice.
  const isLost = history.dispute === "lost";
  const received = sumPaidBack(house, history) + (isLost ? paid : 0);
  const takenTwice = isLost ? history.paidBackBefore : 0;
  const movements = house.sandbox.book
    .toJSON()
    .movements.filter(({ paymentRef }) => paymentRef === house.findRemote(history).id);
  const atProvider =
    sum(movements, ({ kind, amount, fee }) => amount - (kind === "charge" ? 0 : fee)) -
    history.transferred;
  const laws = {
    "the resident gets back at most what she paid": received <= paid + takenTwice,
    "the resident gets nothing twice": received - debt <= granted + takenTwice,
    "the resident gets all that was granted": received - debt >= granted,
    "no refund is left unpaid, and no payment stuck": unpaid === 0 && !history.stuck,
    "the provider earns on what the building keeps":
      !firm || history.toProvider - balance("payable") === toShare(paid - granted),
    "what the provider is owed is in the preview":
      balance("payable") >= 0 || history.isHeld,
    "what the provider owes is shown":
      (await findListedDebt(house, history)) === Math.max(0, balance("payable")),
    "the books balance": balance("") === 0,
    "the clearing account has what the payment provider has":
      balance("provider_clearing") === atProvider,
    "nothing is left in reserve or pending":
      balance("dispute_reserve") === 0 && balance("refunds_pending") === 0,
    "the receivable is the debt on her account": balance("receivable") === debt,
    "what is invoiced is what the building keeps": invoiced === paid - granted,
  };
  const amounts = JSON.stringify({
    granted,
    received,
    debt,
    unpaid,
    invoiced,
    payable: balance("payable"),
    stuck: history.stuck,
  });
  return [
    ...history.broken,
    ...Object.keys(laws)
      .filter((name) => !laws[name])
      .map((name) => `${name}: ${amounts}`),
  ];
}
