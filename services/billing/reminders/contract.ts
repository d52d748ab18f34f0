/** The part of the billing service's contract that declares payment reminders. */
import Type from "typebox";
import { action, event } from "#shared/contract";
import { byId, command, described, Id, nullable, oneOf, Time } from "#shared/fields";
import { Amount, Currency, Day, PayerId } from "../basics/schemas.ts";
import { LanguageSchema } from "../invoices/schemas.ts";

export const WaitSchema = described(
  oneOf("statement", "gap", "transfers", "payment"),
  "`statement`: the bank is not booked past the due day. `gap`: a statement of the days until then is missing. `transfers`: a credit of these days awaits a decision. `payment`: a payment by the provider is under way.",
);

/** The content of a payment reminder: the overdue debts, and how to pay them. */
export const NoticeSchema = Type.Object({
  currency: Currency,
  total: Amount,
  debts: Type.Array(
    Type.Object({
      kind: oneOf("invoice", "opening", "repayment", "return", "write_off"),
      number: nullable(Type.String()),
      text: Type.String(),
      period: nullable(Type.Object({ from: Day, to: Day })),
      dueOn: Day,
      rest: Amount,
      unitId: Type.Optional(Id),
    }),
  ),
  payBy: Type.Optional(Day),
  payee: Type.String(),
  iban: nullable(Type.String()),
  reference: Type.String(),
});

export const reminderEvents = {
  /** A payer was reminded of their overdue debts. One reminder covers all debts in one currency. */
  "payer_account.reminded": event({
    accountId: Id,
    buildingId: Id,
    payerId: PayerId,
    currency: Currency,
    overdue: described(Amount, "The sum of all debts that it names, in minor units."),
    level: Type.Integer({ description: "1: the first reminder." }),
    fee: Amount,
    invoiceIds: Type.Array(Id),
    way: described(
      oneOf("account", "invoice", "letter"),
      "`account`: one message lists all debts. `invoice`: there is one, whose `invoice.overdue` is sent. `letter`: a manager prints it.",
    ),
  }),
};

export const reminderActions = {
  listReminders: action({
    summary: "A building's late payers, with their next reminder and what that waits for",
    access: "manager",
    params: byId,
    result: Type.Object({
      bankBookedUntil: nullable(
        described(Day, "null: nobody is late, or reminders do not wait for the bank."),
      ),
      items: Type.Array(
        Type.Object({
          accountId: Id,
          name: Type.String(),
          currency: Currency,
          overdue: Amount,
          level: Type.Integer({ description: "The highest so far. 0: none." }),
          remindedAt: nullable(Time),
          nextAt: nullable(described(Time, "null: no further one is planned.")),
          waitsFor: nullable(WaitSchema),
          waitingDueOn: nullable(
            described(
              Day,
              "The due day of the debt that waits, or the day of its last reminder.",
            ),
          ),
          isReachable: Type.Boolean({ description: "By a login or an e-mail address." }),
          isLetterDue: Type.Boolean({
            description: "The last reminder has reached nobody, and is not printed yet.",
          }),
        }),
      ),
    }),
    rest: { method: "GET", path: "/buildings/{id}/reminders" },
  }),
  remindPayer: action({
    summary: "Remind a payer of all overdue debts at once, without a fee",
    access: "manager",
    params: {
      id: Id,
      way: Type.Optional(
        described(
          oneOf("message", "letter"),
          "`letter` sends nothing, and records that `reminder.pdf` goes by post. Default: `message`.",
        ),
      ),
    },
    result: Type.Object({
      invoiceIds: Type.Array(Id),
      itemIds: Type.Array(Id, { description: "The debts that are no invoices." }),
    }),
    rest: command("/payer-accounts/{id}/remind"),
  }),
  printReminder: action({
    summary: "A letter that reminds a payer of what is overdue now, as a PDF",
    access: "manager",
    params: byId,
    result: Type.Unknown(),
    rest: {
      method: "GET",
      path: "/payer-accounts/{id}/reminder.pdf",
      download: true,
      problems: [409],
    },
  }),
  reminderNotice: action({
    summary: "What a reminder says now, and whom it reaches without a login",
    access: "internal",
    params: { id: Id, currency: Currency },
    result: Type.Object({
      notice: nullable(NoticeSchema),
      addressee: nullable(
        Type.Object({
          email: Type.String(),
          name: Type.String(),
          language: LanguageSchema,
        }),
      ),
    }),
  }),
};
