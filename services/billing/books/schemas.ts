/** API schemas for bookkeeping. */
import Type from "typebox";
import { described, Id, nullable, oneOf, resource, Time } from "#shared/fields";
import { Day } from "../invoicing/schemas.ts";
import { Amount, Currency, PayerId } from "../payments/schemas.ts";

export const WaySchema = oneOf("cash", "transfer", "cheque");
const ReceiptStatusSchema = oneOf("booked", "reversed");

export const ReceiptSchema = Type.Object({
  ...resource,
  invoiceId: Id,
  buildingId: Id,
  status: ReceiptStatusSchema,
  amount: Amount,
  currency: Currency,
  way: WaySchema,
  day: Day,
  note: nullable(described(Type.String(), "Only managers get it.")),
  recordedBy: nullable(
    described(Id, "The user who recorded it; null if they have deleted their account."),
  ),
});

export const DebtorSchema = Type.Object({
  accountId: Id,
  payerId: PayerId,
  name: Type.String(),
  address: Type.String(),
  currency: Currency,
  open: Type.Integer({ description: "Minor units that are still to be paid." }),
  overdue: Type.Integer({
    description: "The overdue part of the open amount, in minor units.",
  }),
  credit: Type.Integer({ description: "Minor units that are not allocated." }),
  invoices: Type.Integer({ description: "The number of open invoices." }),
  oldestDueAt: nullable(Time),
  reminders: Type.Integer({
    description: "The highest number of reminders sent for one of the invoices.",
  }),
});

export const AccountBalanceSchema = Type.Object({
  account: Type.String({
    description: "Per-person accounts are grouped as receivable and payable.",
  }),
  currency: Currency,
  balance: Type.Integer({ description: "Minor units; debits are positive." }),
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
      "Reversals that release 1.0.0 booked after the day of their mistake. The closed days between the two still count the amount.",
  },
);
