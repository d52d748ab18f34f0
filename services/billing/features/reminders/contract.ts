/** The part of the billing service's contract that declares payment reminders. */
import Type from "typebox";
import { action, event } from "#shared/contract";
import { byId, command, described, Id, nullable, oneOf, Time } from "#shared/fields";
import { Amount, Currency, Day, PayerId } from "../../documents/basics/schemas.ts";
import { LanguageSchema } from "../../documents/invoices/schemas.ts";

export const WaitSchema = described(
  oneOf("statement", "gap", "transfers", "payment"),
  "Why the reminder is delayed. `statement`: the imported bank statements include no day after the due day. `gap`: a statement for the days up to the due day is missing. `transfers`: an incoming transfer of those days waits for a decision. `payment`: an online payment is still being processed.",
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
    overdue: described(
      Amount,
      "The sum of all debts that the reminder lists, in minor units and including tax.",
    ),
    level: Type.Integer({
      description: "The number of the reminder, which is 1 for the first.",
    }),
    fee: Amount,
    invoiceIds: Type.Array(Id),
    way: described(
      oneOf("account", "invoice", "letter"),
      "How the reminder is delivered. `account`: one message lists all debts. `invoice`: the only debt is an invoice, and the message is sent for its event `invoice.overdue`. `letter`: a manager prints the reminder.",
    ),
  }),
};

export const reminderActions = {
  listReminders: action({
    summary:
      "List a building's late payers, each with their next reminder and the reason if it is delayed",
    access: "manager",
    params: byId,
    result: Type.Object({
      bankBookedUntil: nullable(
        described(
          Day,
          "The last day that the imported bank statements cover. It is null if nobody has overdue debts, or if reminders don't wait for the bank.",
        ),
      ),
      items: Type.Array(
        Type.Object({
          accountId: Id,
          name: Type.String(),
          currency: Currency,
          overdue: Amount,
          level: Type.Integer({
            description:
              "The number of the highest reminder so far, or 0 before the first.",
          }),
          remindedAt: nullable(Time),
          nextAt: nullable(
            described(
              Time,
              "When the next reminder is due. It is null if no further reminder is scheduled.",
            ),
          ),
          waitsFor: nullable(WaitSchema),
          waitingDueOn: nullable(
            described(
              Day,
              "The due day of the debt whose reminder is delayed, or the day of that debt's last reminder.",
            ),
          ),
          isReachable: Type.Boolean({
            description: "True if the payer has a user account or an e-mail address.",
          }),
          isLetterDue: Type.Boolean({
            description:
              "True if the last reminder could not reach the payer, and has not been posted as a letter yet.",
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
          "With `letter`, nothing is sent, and the request only records that you are posting `reminder.pdf`. The default is `message`.",
        ),
      ),
    },
    result: Type.Object({
      invoiceIds: Type.Array(Id),
      itemIds: Type.Array(Id, {
        description:
          "The ids of the debts that have no invoice, such as opening balances.",
      }),
    }),
    rest: command("/payer-accounts/{id}/remind"),
  }),
  printReminder: action({
    summary: "Download a letter that reminds a payer of what is overdue now, as a PDF",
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
