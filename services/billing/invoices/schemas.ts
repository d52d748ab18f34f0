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
  description: "The tax that is in the price, in basis points: 1900 is 19 %.",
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
        description: "In thousandths: 1500 is one and a half. One, if it is left out.",
      }),
    ),
    unitPrice: Type.Integer({
      minimum: 0,
      maximum: MAX_AMOUNT,
      description: "The price of one, in minor units, tax included.",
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
  quantity: Type.Integer({ description: "In thousandths: 1500 is one and a half." }),
  unitPrice: Amount,
  taxRate: Type.Integer({ description: "Basis points." }),
  taxCategory: TaxCategorySchema,
  gross: Type.Integer({
    description: "The line total in minor units, tax included.",
  }),
  net: Amount,
});
const TaxSchema = Type.Object({
  category: TaxCategorySchema,
  rate: Type.Integer({ description: "Basis points." }),
  gross: Amount,
  net: Amount,
  tax: Amount,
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
      "The payer account. A provider's sale has none, a draft may have none.",
    ),
  ),
  unitId: Type.Optional(described(Id, "The flat for which it charges house fees.")),
  runId: Type.Optional(described(Id, "The charge run that has drafted it.")),
  previousBalance: Type.Optional(
    described(Amount, "What the payer owed before it was issued; below 0 for credit."),
  ),
  providerId: nullable(
    described(
      Id,
      "The provider of services in whose name it was issued. null: the building's own.",
    ),
  ),
  subject: SubjectSchema,
  currency: Currency,
  language: LanguageSchema,
  seller: Type.Object({ ...PartySchema.properties, iban: nullable(Type.String()) }),
  buyer: PartySchema,
  lines: Type.Array(LineSchema),
  taxes: Type.Array(TaxSchema, {
    description: "Per category and rate, rounded once on the sum of its lines.",
  }),
  net: Amount,
  tax: Amount,
  total: Amount,
  paid: Type.Integer({ description: "The amount paid or written off, in minor units." }),
  writtenOff: Type.Integer({ description: "The part of `paid` that was written off." }),
  credited: Type.Integer({
    description: "The total of its credit notes, in minor units.",
  }),
  rest: Type.Integer({
    description:
      "The outstanding amount in minor units. What is paid too much is credit of the payer account.",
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
      "ISO 4217. House fees are charged in it; fixed once an invoice was issued.",
  }),
  language: described(LanguageSchema, "The language of the invoices."),
  paymentDays: Type.Integer({
    minimum: 0,
    maximum: 365,
    description: "Days until an invoice is due.",
  }),
  taxRate: described(TaxRate, "The tax in the prices of bookings, in basis points."),
  taxCategory,
  retentionYears: Type.Integer({
    minimum: 1,
    maximum: 30,
    description:
      "The years for which the firm must keep invoices. It is only a note: invoices and books are kept for ever, also those of deleted users.",
  }),
  reminderDays: Type.Array(Type.Integer({ minimum: 1, maximum: 365 }), {
    maxItems: 5,
    description:
      "Days after the due date on which a reminder is sent. None: nobody is reminded.",
  }),
  reminderFees: Type.Array(Type.Integer({ minimum: 0, maximum: 100_000 }), {
    maxItems: 5,
    description:
      "The fee for the first reminder, the second and so on, in minor units; each is an invoice of its own. Empty: reminders are free. Some countries forbid a fee for the first one.",
    examples: [[0, 250]],
  }),
  remindersWaitForBank: Type.Boolean({
    description:
      "Once a statement is imported, a reminder waits until the bank is booked past the due day.",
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
      { description: "One or several; in a query, separated by commas." },
    ),
  ),
  kind: Type.Optional(KindSchema),
  subjectId: Type.Optional(Id),
  unitId: Type.Optional(
    described(
      Id,
      "The flat's fees, and the other invoices of the payers whose first flat it is.",
    ),
  ),
  payerId: Type.Optional(Id),
  accountId: Type.Optional(described(Id, "The payer account.")),
  runId: Type.Optional(described(Id, "The charge run that drafted them.")),
  number: Type.Optional(described(line(60), "The whole number, such as ROSE-2026-17.")),
  q: Type.Optional(described(line(100), "A part of the number, or of the buyer's name.")),
  issuedFrom: FromTime,
  issuedTo: ToTime,
  dueFrom: FromTime,
  dueTo: ToTime,
};
