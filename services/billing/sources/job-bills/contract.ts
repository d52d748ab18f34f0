/**
 * The part of billing's contract for jobs that a building has ordered on account, which means that it pays later by
 * bank transfer.
 */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action } from "#shared/contract";
import {
  byId,
  command,
  described,
  Id,
  nullable,
  oneOf,
  resource,
  Time,
} from "#shared/fields";
import { stateMachine } from "#shared/states";
import { Amount, Currency, Day } from "../../documents/basics/schemas.ts";

/**
 * The allowed status changes of a marketplace job's bill. The job's events may arrive out of order, so a bill can also
 * be created as `open` or `void`, without having been `ordered`. An unpaid bill returns to `ordered` during a dispute.
 */
export const billStates = stateMachine(["ordered", "open", "void"], {
  ordered: ["open", "paid", "void"],
  open: ["paid", "void", "ordered"],
  paid: ["open", "ordered", "void"],
  void: ["paid"],
});
export const billStateMachines = { "the bill of a job on account": billStates };

const StatusSchema = oneOf("ordered", "open", "paid", "void");

export const BillPaymentSchema = Type.Object({
  day: Day,
  amount: described(
    Amount,
    "What was paid for this bill, in minor units and including tax.",
  ),
  debit: Type.Optional(
    Type.Object(
      { id: Id, name: nullable(Type.String()), text: Type.String() },
      { description: "The bank's debit. It is absent until a statement shows it." },
    ),
  ),
});

export const BillSchema = Type.Object(
  {
    ...resource,
    buildingId: Id,
    providerId: Id,
    title: Type.String(),
    startsAt: Type.Optional(described(Time, "The start of the work.")),
    status: StatusSchema,
    amount: Type.Integer({
      description:
        "What the job costs the building, in minor units and including tax. It is 0 until the job has ended.",
    }),
    isDisputed: Type.Optional(
      Type.Boolean({
        description:
          "True while the job is disputed. Don't pay the bill until that is decided.",
      }),
    ),
    overpaid: Type.Optional(
      described(
        Amount,
        "What the service provider must pay back, in minor units and including tax.",
      ),
    ),
    currency: Currency,
    reference: Type.String({
      description:
        "The payment reference. Put it in the text of the bank transfer, so that importing the bank statement marks the bill as paid.",
    }),
    payments: Type.Optional(
      Type.Array(BillPaymentSchema, {
        description:
          "What has paid the bill. It is included only in the list of bills, for a paid bill.",
      }),
    ),
    payee: Type.Optional(
      Type.Object(
        { holder: Type.String(), iban: Type.String() },
        {
          description:
            "The service provider's bank account. It is included only in the list of bills, for an open bill whose provider has entered an account.",
        },
      ),
    ),
  },
  {
    description:
      "What a building owes for a job that it pays later by bank transfer. The bill has the same id as the job.",
  },
);

export const billSchemas = { JobBill: BillSchema };

export const billActions = {
  listJobBills: action({
    summary:
      "List a building's bills for the jobs that it has ordered on account, which it pays later by bank transfer",
    access: "manager",
    params: { id: Id, status: Type.Optional(StatusSchema), ...pagingParams },
    result: pageOf(BillSchema),
    rest: { method: "GET", path: "/buildings/{id}/job-bills" },
  }),
  listJobBillDebits: action({
    summary:
      "List the bank debits since a bill's order, from which a manager chooses its payment",
    access: "manager",
    params: { id: Id, ...pagingParams },
    result: pageOf(
      Type.Object({
        id: Id,
        day: Day,
        name: nullable(Type.String()),
        text: Type.String(),
        unused: described(
          Amount,
          "The part of the debit that has paid no bill, in minor units and including tax.",
        ),
      }),
    ),
    rest: { method: "GET", path: "/job-bills/{id}/debits" },
  }),
  settleJobBill: action({
    summary: "Mark a job's bill as paid, if no bank statement has settled it",
    access: "manager",
    params: {
      id: Id,
      transferIds: Type.Optional(
        Type.Array(Id, {
          minItems: 1,
          maxItems: 20,
          description:
            "The bank debits that have paid the bill. They may still wait for a decision.",
        }),
      ),
      isPaidInFull: Type.Optional(
        Type.Boolean({
          description:
            "True if nothing more is owed although the debits are less than the bill, as after a discount. It needs `transferIds`.",
        }),
      ),
      discount: Type.Optional(
        Type.Integer({
          description:
            "What the debits are less than the bill, in minor units and including tax. It confirms `isPaidInFull` if that is more than 5 % of the bill.",
        }),
      ),
      paidOn: Type.Optional(
        described(
          Day,
          "The day of the payment, if no imported statement reaches that day.",
        ),
      ),
    },
    result: BillSchema,
    rest: command("/job-bills/{id}/settle"),
  }),
  reopenJobBill: action({
    summary: "Mark a job's bill as unpaid again",
    access: "manager",
    params: byId,
    result: BillSchema,
    rest: command("/job-bills/{id}/reopen"),
  }),
};
