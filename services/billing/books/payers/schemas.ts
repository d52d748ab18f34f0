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
import { MAX_AMOUNT } from "../../documents/basics/money.ts";
import { Amount, Currency, Day } from "../../documents/basics/schemas.ts";

export const PositiveAmount = Type.Integer({
  minimum: 1,
  maximum: MAX_AMOUNT,
  description: "The amount in minor units and including tax.",
});
export const Separate = Type.Optional(
  Type.Boolean({
    description:
      "Confirms that this is a second payment, although the same amount for this payer was recorded or is in a bank statement within three days.",
  }),
);
const MAX_IBANS = 20;

export const accountFields = {
  name: line(200),
  address: PostalAddress,
  email: nullable(Email),
  ibans: Type.Array(line(42), {
    maxItems: MAX_IBANS,
    description:
      "The payer's IBANs. Transfers from these bank accounts are matched to the payer.",
  }),
};

export const BalanceSchema = Type.Object({
  currency: Currency,
  balance: described(
    Amount,
    "The balance in the ledger, in minor units and including tax: `open` minus `credit` minus `prepaid`. It is positive if the payer owes money.",
  ),
  open: described(
    Amount,
    "What is left to pay of invoices and other debts, including tax.",
  ),
  overdue: described(Amount, "The part of `open` whose due day has passed."),
  credit: described(Amount, "Money that was received and has not paid any debt yet."),
  prepaid: described(
    Amount,
    "Money that was paid for jobs and bookings that have no invoice yet. It can't pay other debts.",
  ),
});

export const AccountSchema = Type.Object({
  ...resource,
  buildingId: Id,
  payerId: nullable(
    described(
      Id,
      "The id of the payer's user account. null if the payer has none, or has deleted it.",
    ),
  ),
  isLinked: Type.Boolean({
    description:
      "Whether an existing account was linked to its user. Such a link can be undone.",
  }),
  name: Type.String(),
  address: Type.String(),
  email: nullable(Type.String()),
  ibans: Type.Array(Type.String()),
  unitIds: Type.Array(Id, { description: "The units for which the payer was charged." }),
  balances: Type.Array(BalanceSchema, {
    description: "One balance for each currency in which the account has entries.",
  }),
});

export const ItemSchema = Type.Object({
  ...resource,
  buildingId: Id,
  accountId: Id,
  kind: described(
    oneOf("receipt", "opening", "repayment", "return", "write_off", "credit_note"),
    "`receipt`: money that was received. `opening`: a balance from your earlier system. `repayment`: credit that was paid back. `return`: a returned payment that had paid no invoice. `write_off`: a debt that was written off. `credit_note`: a refund from an imported list of charges.",
  ),
  side: oneOf("credit", "debt"),
  way: nullable(oneOf("card", "cash", "transfer", "cheque")),
  day: described(Day, "The day on which the money moved."),
  currency: Currency,
  amount: Amount,
  takenBack: described(Amount, "The part that was refunded, returned or reversed."),
  open: described(
    Amount,
    "The part that is neither in `takenBack` nor allocated to a debt.",
  ),
  isManual: Type.Boolean({ description: "Whether a manager has recorded the item." }),
  note: nullable(
    described(Type.String(), "A manager's note. It is returned only to managers."),
  ),
  paymentId: nullable(Id),
  transferId: nullable(
    described(Id, "The transfer on a bank statement that this item stands for."),
  ),
});

export const AllocationSchema = Type.Object({
  ...resource,
  accountId: Id,
  itemId: described(Id, "The receipt or other credit that pays."),
  target: Type.Object(
    { type: oneOf("invoice", "item"), id: Id },
    { description: "The debt that is paid: an invoice, or an item that is a debt." },
  ),
  amount: Amount,
  currency: Currency,
  isAutomatic: Type.Optional(
    described(
      Type.Boolean(),
      "Whether billing chose the debt automatically, because it was the oldest.",
    ),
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
  opening: described(
    Amount,
    "The balance before the first day. It is positive if the payer owes money.",
  ),
  lines: Type.Array(
    Type.Object({
      day: described(Day, "The day on which the ledger records the line."),
      movedOn: Type.Optional(
        described(
          Day,
          "The real day of the movement, if the books for that day were already closed.",
        ),
      ),
      period: Type.Optional(
        Type.Object(
          { from: Day, to: Day },
          { description: "The days for which the line's invoice charges." },
        ),
      ),
      kind: LineKindSchema,
      corrects: Type.Optional(
        described(
          CorrectedKindSchema,
          "For a correction, the kind of line that it reverses.",
        ),
      ),
      note: Type.Optional(
        described(
          Type.String(),
          "The reason for a correction. It is returned only to managers.",
        ),
      ),
      failedAmount: Type.Optional(
        described(Amount, "For a refund, the part that has failed to reach the payer."),
      ),
      invoiceId: nullable(Id),
      number: nullable(Type.String()),
      text: Type.String({
        description:
          "What the invoice or credit note is for, and what has happened to a job's money.",
      }),
      amount: described(
        Amount,
        "The amount in minor units and including tax. It is positive for a charge, and negative if it is in the payer's favour.",
      ),
      balance: Amount,
    }),
  ),
  closing: Amount,
  reserved: Type.Optional(
    described(
      Amount,
      "What the payer has paid for jobs that have not ended, in minor units and including tax. It is included in `closing`, but pays no other debt.",
    ),
  ),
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
  note: nullable(
    described(Type.String(), "A manager's note. It is returned only to managers."),
  ),
  recordedBy: nullable(
    described(Id, "The user who recorded it; null if they have deleted their account."),
  ),
});
