/** The steps and laws of histories in which the building orders on account, and pays the bill by bank transfer. */
import { toLocalDay } from "../../../services/billing/books/ledger/calendar.ts";
import { camt } from "../camt.ts";
import { checkUndisputed, findListedDebt, sum } from "./steps.ts";

export function createBillSteps({ manager, buildingId, attempt, list, clock }) {
  const building = `/buildings/${buildingId}`;
  return {
    /** Pays the bill at the bank, if it is offered for payment and was not paid before. */
    async transfer(history) {
      const bills = await list(`${building}/job-bills?status=open`);
      const bill = bills.find(({ id }) => id === history.id);
      if (!bill) return;
      checkUndisputed(history);
      if (history.debit) return;
      history.debit = bill;
      history.toProvider += bill.amount;
    },
    async statement({ debit }) {
      if (!debit) return;
      const entry = {
        amount: (debit.amount / 100).toFixed(2),
        direction: "DBIT",
        day: toLocalDay(clock(), "Europe/Berlin"),
        text: debit.reference,
        bankReference: debit.reference,
      };
      await attempt(
        manager,
        "POST",
        `${building}/statements?name=a.xml`,
        Buffer.from(camt([entry])),
      );
    },
  };
}

export async function findBrokenBillLaws(house, history): Promise<string[]> {
  const { subjectId, paid, granted, toProvider, debit } = history;
  const postings = await house
    .billing("postings")
    .find({ "subject.id": subjectId })
    .toArray();
  const balance = (name: string) =>
    sum(postings.filter(({ account }) => account.startsWith(name)));
  const [cost, debt] = [paid - granted, await findListedDebt(house, history)];
  const laws = {
    "the cost is counted once": balance("outgoing") + (debit?.amount ?? 0) === cost,
    "what the provider owes is shown": debt === toProvider - cost,
    "the books have the provider's debt": balance("payable") === debt,
  };
  const amounts = JSON.stringify({ cost, debt, toProvider, payable: balance("payable") });
  return [
    ...history.broken,
    ...Object.keys(laws)
      .filter((name) => !laws[name])
      .map((name) => `${name}: ${amounts}`),
  ];
}
