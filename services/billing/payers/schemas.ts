/** API schemas of payer accounts. */
import Type from "typebox";
import {
  described,
  Email,
  Id,
  line,
  nullable,
  oneOf,
  PostalAddress,
  resource,
} from "#shared/fields";
import { MAX_AMOUNT } from "../basics/money.ts";
import { Amount, Currency, Day } from "../basics/schemas.ts";

export const PositiveAmount = Type.Integer({
  minimum: 1,
  maximum: MAX_AMOUNT,
  description: "Minor units.",
});
export const Separate = Type.Optional(
  Type.Boolean({
    description:
      "It is other money than an equal amount of the payer's within three days, recorded or in a bank statement.",
  }),
);
export const CheckRecorded = Type.Optional(
  Type.Boolean({
    description:
      "Refuse it if the same amount was recorded in the same way for this payer within three days, so that a person can be asked. `separate` overrides it.",
  }),
);
const MAX_IBANS = 20;

export const accountFields = {
  name: line(200),
  address: PostalAddress,
  email: nullable(Email),
  ibans: Type.Array(line(42), {
    maxItems: MAX_IBANS,
    description: "Transfers from these bank accounts are the payer's.",
  }),
};

export const BalanceSchema = Type.Object({
  currency: Currency,
  balance: described(
    Amount,
    "The ledger's balance in minor units: open - credit - prepaid. Above 0 the payer owes.",
  ),
  open: described(Amount, "What is left to pay of invoices and other debts."),
  overdue: described(Amount, "The overdue part of open."),
  credit: described(Amount, "What was received and is not allocated."),
  prepaid: described(
    Amount,
    "Paid for jobs and bookings that are not invoiced yet. It pays nothing else.",
  ),
});

export const AccountSchema = Type.Object({
  ...resource,
  buildingId: Id,
  payerId: nullable(described(Id, "null: the payer has no login, or has deleted it.")),
  isLinked: Type.Boolean({
    description: "It was given to its login, which can be undone.",
  }),
  name: Type.String(),
  address: Type.String(),
  email: nullable(Type.String()),
  ibans: Type.Array(Type.String()),
  unitIds: Type.Array(Id, { description: "The flats for which the payer was charged." }),
  balances: Type.Array(BalanceSchema, {
    description: "One for each currency in which something was booked.",
  }),
});

export const ItemSchema = Type.Object({
  ...resource,
  buildingId: Id,
  accountId: Id,
  kind: described(
    oneOf("receipt", "opening", "repayment", "return", "write_off", "credit_note"),
    "Money that came, a balance from the earlier system, credit that was paid back, a debt that was written off, returned money that reopens no invoice, or a refund from a list of charges.",
  ),
  side: oneOf("credit", "debt"),
  way: nullable(oneOf("card", "cash", "transfer", "cheque")),
  day: described(Day, "The day on which the money moved."),
  currency: Currency,
  amount: Amount,
  takenBack: described(Amount, "The part that was refunded, returned or reversed."),
  open: described(Amount, "The part that is neither taken back nor allocated."),
  isManual: Type.Boolean({ description: "A manager has recorded it." }),
  note: nullable(described(Type.String(), "Only managers get it.")),
  paymentId: nullable(Id),
  transferId: nullable(described(Id, "The entry of a bank statement that shows it.")),
});

export const AllocationSchema = Type.Object({
  ...resource,
  accountId: Id,
  itemId: described(Id, "The receipt or other credit that pays."),
  target: Type.Object(
    { type: oneOf("invoice", "item"), id: Id },
    { description: "What it pays: an invoice, or an item that is a debt." },
  ),
  amount: Amount,
  currency: Currency,
  isAutomatic: Type.Optional(
    described(Type.Boolean(), "Nobody has chosen the debt: it was the oldest."),
  ),
});

export const CorrectedKindSchema = oneOf("payment", "repayment", "opening", "write_off");
export const LineKindSchema = oneOf(
  "invoice",
  "credit_note",
  "payment",
  "refund",
  "repayment",
  "return",
  "opening",
  "write_off",
  "job",
  "correction",
);

export const AccountStatementSchema = Type.Object({
  accountId: Id,
  name: Type.String(),
  address: Type.String(),
  currency: Currency,
  from: nullable(Day),
  to: nullable(Day),
  opening: described(Amount, "The balance before the first day. Above 0 the payer owes."),
  lines: Type.Array(
    Type.Object({
      day: described(Day, "The day of the journal."),
      movedOn: Type.Optional(
        described(Day, "The day that it concerns, if that was closed by then."),
      ),
      period: Type.Optional(
        Type.Object(
          { from: Day, to: Day },
          { description: "The days that its invoice is for." },
        ),
      ),
      kind: LineKindSchema,
      corrects: Type.Optional(
        described(CorrectedKindSchema, "What a correction takes back."),
      ),
      note: Type.Optional(
        described(Type.String(), "The reason for a correction. Only managers get it."),
      ),
      invoiceId: nullable(Id),
      number: nullable(Type.String()),
      text: Type.String({ description: "What the invoice or credit note is for." }),
      amount: described(Amount, "Above 0 a charge, below 0 in the payer's favour."),
      balance: Amount,
    }),
  ),
  closing: Amount,
});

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
