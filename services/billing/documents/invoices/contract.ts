/** The part of billing's contract for invoices, credit notes and the billing settings of buildings. */

import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action, event } from "#shared/contract";
import {
  byId,
  closed,
  command,
  creation,
  described,
  Id,
  nullable,
  Time,
} from "#shared/fields";
import { MAX_AMOUNT } from "../basics/money.ts";
import { Amount, Currency, Day, IbanEnding, PayerId, Reason } from "../basics/schemas.ts";
import { PaymentSchema, SubjectSchema } from "../card-payments/schemas.ts";
import {
  InvoiceSchema,
  KindSchema,
  LineInputSchema,
  PartyInputSchema,
  SettingsChangeSchema,
  SettingsSchema,
  searchParams,
} from "./schemas.ts";
import { invoiceStates } from "./states.ts";

export const invoicingEvents = {
  "invoice.created": event({
    invoiceId: Id,
    kind: KindSchema,
    number: Type.String(),
    subject: SubjectSchema,
    payerId: PayerId,
    buildingId: Id,
    total: Amount,
    currency: Currency,
    isPaid: Type.Boolean({
      description:
        "Whether the invoice was already paid when it was issued, as for a booking.",
    }),
    isRefund: Type.Optional(
      Type.Boolean({
        description: "Whether this is a credit note that documents a refund.",
      }),
    ),
    isReminderFee: Type.Optional(
      Type.Boolean({
        description: "Whether the invoice charges the fee for a reminder.",
      }),
    ),
    issuedAt: Time,
    dueAt: nullable(Time),
  }),
  /** The account to which a building's invoices are paid has changed. */
  "bank_account.changed": event({
    buildingId: Id,
    building: Type.String({ description: "The building's name." }),
    before: IbanEnding,
    after: IbanEnding,
  }),
  /** Published when a payer is reminded of an overdue invoice. The building's `reminderDays` set when this happens. */
  "invoice.overdue": event({
    invoiceId: Id,
    number: Type.String(),
    payerId: PayerId,
    buildingId: Id,
    rest: Amount,
    currency: Currency,
    dueAt: Time,
    level: Type.Integer({ description: "The number of this reminder, starting at 1." }),
    fee: Type.Optional(
      Type.Integer({
        description:
          "The fee for the reminder, in minor units and including tax. It is charged with a separate invoice.",
      }),
    ),
    isSentWithAccount: Type.Optional(
      Type.Boolean({
        description:
          "If true, the payer is notified through the event `payer_account.reminded` instead of this event.",
      }),
    ),
  }),
};

export const invoicingSchemas = {
  Invoice: InvoiceSchema,
  BillingSettings: SettingsSchema,
};
export const invoicingStateMachines = {
  "an invoice": invoiceStates,
};
export const invoicingConsumes = ["building.created", "building.updated"] as const;

const buildingId = Type.Optional(Id);

export const invoicingActions = {
  listInvoices: action({
    summary:
      "List the caller's invoices and credit notes, as payer or provider; managers also see those of their buildings, including drafts",
    access: "user",
    params: {
      buildingId,
      ...searchParams,
      ...pagingParams,
    },
    result: pageOf(InvoiceSchema),
    rest: { method: "GET", path: "/invoices" },
  }),
  getInvoice: action({
    summary: "Show an invoice",
    access: "user",
    params: byId,
    result: InvoiceSchema,
    rest: { method: "GET", path: "/invoices/{id}" },
  }),
  getInvoicePdf: action({
    summary: "Download an issued invoice as a PDF. The file never changes",
    access: "user",
    params: byId,
    result: Type.Unknown(),
    rest: { method: "GET", path: "/invoices/{id}.pdf", download: true },
  }),
  getInvoiceXml: action({
    summary: "Download an issued invoice as an electronic invoice: EN 16931 in UBL 2.1",
    access: "user",
    params: byId,
    result: Type.Unknown(),
    rest: { method: "GET", path: "/invoices/{id}.xml", download: true, problems: [409] },
  }),
  getLinkedInvoice: action({
    summary:
      "Download an invoice's PDF by the link in an e-mail, without an access token. The link expires after 90 days",
    access: "public",
    params: { token: Type.String({ minLength: 1, maxLength: 200 }) },
    result: Type.Unknown(),
    rest: { method: "GET", path: "/invoices/document", download: true, problems: [404] },
  }),
  payInvoice: action({
    summary:
      "Pay the outstanding amount of one's own invoice by card; returns a payment to confirm",
    access: "user",
    params: byId,
    result: PaymentSchema,
    rest: command("/invoices/{id}/pay"),
  }),
  createInvoice: action({
    summary: "Draft an invoice manually, for a user or for a name and address",
    access: "manager",
    params: {
      buildingId: Id,
      payerId: Type.Optional(Id),
      accountId: Type.Optional(
        described(
          Id,
          "The payer account to charge, regardless of the name on the invoice.",
        ),
      ),
      buyer: Type.Optional(PartyInputSchema),
      lines: Type.Array(LineInputSchema, { minItems: 1, maxItems: 100 }),
      period: Type.Optional(Type.Object({ from: Day, to: Day }, closed)),
      note: Type.Optional(Reason),
    },
    result: InvoiceSchema,
    rest: creation("/invoices", "/invoices/{id}"),
  }),
  issueInvoice: action({
    summary: "Issue a draft: it gets its number and PDF, and becomes immutable",
    access: "manager",
    params: byId,
    result: InvoiceSchema,
    rest: command("/invoices/{id}/issue"),
  }),
  discardInvoice: action({
    summary: "Discard a draft",
    access: "manager",
    params: byId,
    result: InvoiceSchema,
    rest: command("/invoices/{id}/discard"),
  }),
  creditInvoice: action({
    summary:
      "Issue a credit note for all or part of an invoice. This does not refund any money",
    access: "manager",
    params: {
      id: Id,
      amount: Type.Optional(
        Type.Integer({
          minimum: 1,
          maximum: MAX_AMOUNT,
          description:
            "The amount in minor units and including tax. Defaults to all that is not yet credited.",
        }),
      ),
      reason: Reason,
      isMistake: Type.Optional(
        Type.Boolean({
          description:
            "Set it if the amount should never have been charged. The ledger then records the credit note on the invoice's day. If the whole invoice is cancelled, its reminder fees are credited too.",
        }),
      ),
    },
    result: InvoiceSchema,
    rest: creation("/invoices/{id}/credit-notes", "/invoices/{id}"),
  }),
  getBillingSettings: action({
    summary: "Show a building's billing settings",
    access: "manager",
    params: byId,
    result: SettingsSchema,
    rest: { method: "GET", path: "/buildings/{id}/billing" },
  }),
  updateBillingSettings: action({
    summary:
      "Change a building's billing settings: owner, tax id, IBAN, numbering, currency. Issued invoices are not affected",
    access: "manager",
    params: { id: Id, ...SettingsChangeSchema.properties },
    result: SettingsSchema,
    rest: { method: "PATCH", path: "/buildings/{id}/billing" },
  }),
  invoiceLink: action({
    summary:
      "The token for an invoice's PDF link, and how to pay; notifications fetches them, so that no event carries them",
    access: "internal",
    params: {
      ...byId,
      userId: Type.Optional(
        described(
          Id,
          "The user who gets the link. The link works only as long as this user is the invoice's payer.",
        ),
      ),
    },
    result: Type.Object({
      token: Type.String(),
      invoice: Type.Optional(
        Type.Object({
          number: nullable(Type.String()),
          purpose: Type.String(),
          period: nullable(Type.Object({ from: Type.String(), to: Type.String() })),
          payee: Type.String(),
          iban: nullable(Type.String()),
          reference: nullable(Type.String()),
          rest: Type.Optional(Amount),
        }),
      ),
    }),
  }),
};
