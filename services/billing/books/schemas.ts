/** API schemas for bookkeeping. */
import Type from "typebox";
import {
  described,
  Id,
  nullable,
  oneOf,
  resource,
  Time,
} from "../../../mixins/kit/fields.ts";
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
  note: nullable(Type.String()),
  recordedBy: nullable(described(Id, "null: has deleted the account.")),
});

export const DebtorSchema = Type.Object({
  payerId: PayerId,
  name: Type.String({ description: "As it stands on the newest of the invoices." }),
  address: Type.String(),
  currency: Currency,
  open: Type.Integer({ description: "Minor units that are still to be paid." }),
  overdue: Type.Integer({ description: "Those of them that are late." }),
  invoices: Type.Integer({ description: "So many invoices are open." }),
  oldestDueAt: nullable(Time),
  reminders: Type.Integer({ description: "Most reminders that one of them has had." }),
});

export const AccountBalanceSchema = Type.Object({
  account: Type.String({ description: "Those of persons are one: receivable, payable." }),
  currency: Currency,
  balance: Type.Integer({ description: "Minor units; debits are positive." }),
});
