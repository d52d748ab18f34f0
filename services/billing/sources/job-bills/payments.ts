/** Finds what has paid a bill, for the list of bills. */
import type { Db } from "mongodb";
import type { Static } from "typebox";
import { outgoing } from "../../books/ledger/accounts.ts";
import { postings } from "../../books/ledger/postings.ts";
import type { TransferDoc } from "../../documents/bank-files/model.ts";
import { transfers } from "../../documents/bank-files/repository.ts";
import type { BillPaymentSchema } from "./contract.ts";
import type { BillDoc } from "./model.ts";

type Payment = Static<typeof BillPaymentSchema>;

const toPayment = ({ _id, day, name, text }: TransferDoc, amount: number): Payment => ({
  day,
  amount,
  debit: { id: _id, name, text },
});

/** Returns a function that lists the payments of one of these bills, which belong to one building. */
export async function loadPayments(
  db: Db,
  bills: readonly BillDoc[],
): Promise<(bill: BillDoc) => Payment[]> {
  const paidBills = bills.filter(({ status }) => status === "paid");
  if (!paidBills[0]) return () => [];
  const lines = await postings(db)
    .find({
      account: outgoing(paidBills[0].buildingId),
      entryId: { $in: paidBills.flatMap(({ paidBy }) => paidBy ?? []) },
    })
    .toArray();
  const listShares = ({ paidBy, debits }: BillDoc) =>
    debits ??
    lines.flatMap(({ entryId, subject, amount }) =>
      entryId === paidBy ? { transferId: subject.id, amount } : [],
    );
  const $or = [
    { _id: { $in: paidBills.flatMap(listShares).map(({ transferId }) => transferId) } },
    { confirms: { $in: paidBills.map(({ _id }) => _id) } },
  ];
  const debits = await transfers(db).find({ $or }).toArray();
  return (bill) => {
    const { paidOn, paidAmount = 0 } = bill;
    if (paidOn) {
      const debit = debits.find(({ confirms }) => confirms?.includes(bill._id));
      return [debit ? toPayment(debit, paidAmount) : { day: paidOn, amount: paidAmount }];
    }
    return listShares(bill).flatMap(({ transferId, amount }) =>
      debits.flatMap((debit) =>
        debit._id === transferId ? toPayment(debit, amount) : [],
      ),
    );
  };
}
