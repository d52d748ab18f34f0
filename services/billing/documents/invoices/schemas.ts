/** API schemas for invoices. */

import Type from "typebox";
import {
  Country,
  closed,
  described,
  Id,
  line,
  nullable,
  oneOf,
  PostalAddress,
  patterned,
  resource,
  TaxId,
  Time,
} from "#shared/fields";
import { LANGUAGE_CODES } from "#shared/languages";
import { MAX_AMOUNT } from "../basics/money.ts";
import { Amount, Currency, Day, PayerId } from "../basics/schemas.ts";
import { SubjectSchema } from "../card-payments/schemas.ts";

export const LanguageSchema = oneOf(...LANGUAGE_CODES);
export const KindSchema = oneOf("invoice", "credit_note");
export const InvoiceStatusSchema = oneOf(
  "draft",
  "issued",
  "partly_paid",
  "paid",
  "overdue",
  "void",
);
export const TaxCategorySchema = oneOf("S", "Z", "E", "AE", "O");

export const TaxRate = Type.Integer({
  minimum: 0,
  maximum: 10_000,
  description:
    "The rate of the tax that is included in the price, in basis points: 1900 is 19 %.",
});
export const taxCategory = described(
  TaxCategorySchema,
  "UNCL 5305: S standard, Z zero rated, E exempt, AE reverse charge, O outside of the scope of tax.",
);

/** An invoice line as a manager enters it. */
export const LineInputSchema = Type.Object(
  {
    text: line(300),
    quantity: Type.Optional(
      Type.Integer({
        minimum: 1,
        maximum: MAX_AMOUNT,
        default: 1_000,
        description:
          "The quantity in thousandths: 1500 is one and a half. The default is 1000, which is one.",
      }),
    ),
    unitPrice: Type.Integer({
      minimum: 0,
      maximum: MAX_AMOUNT,
      description: "The price for a quantity of one, in minor units, tax included.",
    }),
    taxRate: Type.Optional(TaxRate),
    taxCategory: Type.Optional(taxCategory),
  },
  closed,
);

export const PartyInputSchema = Type.Object(
  {
    name: line(200),
    address: PostalAddress,
    country: Type.Optional(nullable(Country)),
    taxId: Type.Optional(nullable(TaxId)),
  },
  closed,
);

const PartySchema = Type.Object({
  name: Type.String(),
  address: Type.String(),
  country: nullable(Type.String()),
  taxId: nullable(Type.String()),
});
const LineSchema = Type.Object({
  text: Type.String(),
  quantity: Type.Integer({
    description: "The quantity in thousandths: 1500 is one and a half.",
  }),
  unitPrice: Amount,
  taxRate: Type.Integer({ description: "The tax rate in basis points: 1900 is 19 %." }),
  taxCategory: TaxCategorySchema,
  gross: Type.Integer({
    description: "The line total in minor units, tax included.",
  }),
  net: described(Amount, "The amount without tax, in minor units."),
});
const TaxSchema = Type.Object({
  category: TaxCategorySchema,
  rate: Type.Integer({ description: "The tax rate in basis points: 1900 is 19 %." }),
  gross: Amount,
  net: described(Amount, "The amount without tax, in minor units."),
  tax: described(Amount, "The tax alone, in minor units."),
});
const PdfSchema = Type.Object(
  {
    bytes: Type.Integer(),
    sha256: Type.String({
      description: "The hexadecimal hash of the file, which never changes.",
    }),
  },
  { description: "The PDF, at `/invoices/{id}.pdf`." },
);

export const InvoiceSchema = Type.Object({
  ...resource,
  kind: KindSchema,
  status: InvoiceStatusSchema,
  number: nullable(
    Type.String({
      description: "Numbers are gapless per building and year; a draft has none.",
    }),
  ),
  buildingId: Id,
  payerId: PayerId,
  accountId: Type.Optional(
    described(
      Id,
      "The id of the payer account. An invoice in a service provider's name has none, and a draft may not have one yet.",
    ),
  ),
  unitId: Type.Optional(
    described(Id, "The unit for which the invoice charges house fees."),
  ),
  runId: Type.Optional(described(Id, "The charge run that created the invoice.")),
  previousBalance: Type.Optional(
    described(
      Amount,
      "The payer's balance just before the invoice was issued, including tax. It is negative if the payer had credit.",
    ),
  ),
  providerId: nullable(
    described(
      Id,
      "The service provider in whose name the invoice was issued, or null if the building is the seller.",
    ),
  ),
  subject: SubjectSchema,
  currency: Currency,
  language: LanguageSchema,
  seller: Type.Object({ ...PartySchema.properties, iban: nullable(Type.String()) }),
  buyer: PartySchema,
  lines: Type.Array(LineSchema),
  taxes: Type.Array(TaxSchema, {
    description:
      "The tax for each category and rate. It is calculated on the sum of the lines, and rounded once.",
  }),
  net: described(Amount, "The amount without tax, in minor units."),
  tax: described(Amount, "The tax alone, in minor units."),
  total: Amount,
  paid: Type.Integer({
    description: "The amount paid or written off, in minor units and including tax.",
  }),
  writtenOff: Type.Integer({ description: "The part of `paid` that was written off." }),
  credited: Type.Integer({
    description: "The total of its credit notes, in minor units and including tax.",
  }),
  rest: Type.Integer({
    description:
      "The outstanding amount in minor units and including tax. An overpayment becomes credit on the payer account instead.",
  }),
  period: nullable(Type.Object({ from: Day, to: Day })),
  reference: nullable(
    Type.String({
      description: "The creditor reference to quote in a bank transfer (ISO 11649).",
    }),
  ),
  issuedAt: nullable(Time),
  dueAt: nullable(Time),
  corrects: nullable(
    Type.Object(
      { id: Id, number: Type.String() },
      { description: "The invoice that this credit note corrects." },
    ),
  ),
  note: nullable(Type.String()),
  pdf: nullable(PdfSchema),
});

export const AccountNumbersSchema = Type.Record(Type.String(), line(20), {
  maxProperties: 50,
  propertyNames: { pattern: "^[a-z_]{1,30}(:([0-9]{1,5}|connected))?$" },
  description:
    "The firm's own account numbers, by the journal's column `account`. `tax:1900` is tax at 19 %; `tax` is any other rate. `provider_clearing:connected` is the building's own account at the payment provider.",
  examples: [{ receivable: "1200", bank: "1800", revenue: "4000", "tax:1900": "3806" }],
});

/** The billing settings of a building. */
const settingsFields = {
  ownerName: nullable(line(200)),
  ownerAddress: nullable(line(300)),
  country: nullable(Country),
  taxId: nullable(TaxId),
  iban: nullable(line(42)),
  prefix: patterned("^[A-Z]{1,8}$", "must be 1 to 8 capital letters, as LIME", {
    description: "The prefix of the building's invoice numbers: LIME-2026-17.",
    examples: ["LIME"],
  }),
  currency: Type.String({
    format: "currency",
    description:
      "The currency in which house fees are charged (ISO 4217). It can't be changed after an invoice was issued.",
  }),
  language: described(LanguageSchema, "The language of the invoices."),
  paymentDays: Type.Integer({
    minimum: 0,
    maximum: 365,
    description: "Days until an invoice is due.",
  }),
  taxRate: described(
    TaxRate,
    "The rate of the tax that is included in the prices of bookings, in basis points.",
  ),
  taxCategory,
  retentionYears: Type.Integer({
    minimum: 1,
    maximum: 30,
    description:
      "The number of years for which the firm must keep invoices. This is only a note: invoices and books are never deleted, not even those of deleted users.",
  }),
  reminderDays: Type.Array(Type.Integer({ minimum: 1, maximum: 365 }), {
    maxItems: 5,
    description:
      "The numbers of days after the due date on which reminders are sent. With an empty list, no reminders are sent.",
  }),
  reminderFees: Type.Array(Type.Integer({ minimum: 0, maximum: 100_000 }), {
    maxItems: 5,
    description:
      "The fees for the first reminder, the second and so on, in minor units and including tax. Each fee is charged with a separate invoice. With an empty list, reminders are free. Some countries forbid a fee for the first reminder.",
    examples: [[0, 250]],
  }),
  remindersWaitForBank: Type.Boolean({
    description:
      "Whether a reminder waits until the imported bank statements include a day after the due day. This applies once the building has imported a statement.",
  }),
  accountNumbers: AccountNumbersSchema,
};

export const SettingsSchema = Type.Object({
  ...resource,
  buildingId: Id,
  ...settingsFields,
  currency: nullable(Type.String()),
});

export const SettingsChangeSchema = Type.Partial(Type.Object(settingsFields), closed);

const FromTime = Type.Optional(described(Time, "At this time or later."));
const ToTime = Type.Optional(described(Time, "Before this time."));

/** The query parameters for filtering the list of invoices. */
export const searchParams = {
  status: Type.Optional(
    Type.Union(
      [
        InvoiceStatusSchema,
        Type.Array(InvoiceStatusSchema, { minItems: 1, maxItems: 6 }),
      ],
      {
        description:
          "One or several statuses. In a query string, separate them with commas.",
      },
    ),
  ),
  kind: Type.Optional(KindSchema),
  subjectId: Type.Optional(Id),
  unitId: Type.Optional(
    described(
      Id,
      "Returns the fees of this unit, and the other invoices of the payers for whom it is the first unit on their account.",
    ),
  ),
  payerId: Type.Optional(Id),
  accountId: Type.Optional(described(Id, "Only the invoices of this payer account.")),
  runId: Type.Optional(
    described(Id, "Only the invoices that this charge run has drafted."),
  ),
  number: Type.Optional(described(line(60), "The whole number, such as ROSE-2026-17.")),
  q: Type.Optional(described(line(100), "A part of the number, or of the buyer's name.")),
  overpaid: Type.Optional(
    Type.Boolean({
      description:
        "If true, only the invoices of jobs with a credit note whose amount has not been refunded.",
    }),
  ),
  issuedFrom: FromTime,
  issuedTo: ToTime,
  dueFrom: FromTime,
  dueTo: ToTime,
};
