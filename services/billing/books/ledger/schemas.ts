/** API schemas of the ledger. */
import Type from "typebox";
import { described, Id } from "#shared/fields";
import { Amount, Currency, Day } from "../../documents/basics/schemas.ts";

export const AccountBalanceSchema = Type.Object({
  account: Type.String({
    description: "Per-person accounts are grouped as receivable and payable.",
  }),
  currency: Currency,
  balance: Type.Integer({
    description:
      "The balance in minor units. Debit balances are positive, and credit balances are negative. The balance of `revenue` is without tax.",
  }),
});

export const MisdatedSchema = Type.Array(
  Type.Object({
    entryId: described(Id, "The reversal's `entry` in the journal."),
    day: described(Day, "The day of the mistake."),
    reversedOn: Day,
    name: Type.String(),
    amount: Amount,
    currency: Currency,
  }),
  {
    description:
      "Reversals that are booked later than the mistake that they correct, and that an upgrade could not move. The balances of the closed days in between still include the wrong amount.",
  },
);
