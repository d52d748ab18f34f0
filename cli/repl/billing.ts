/**
 * The REPL command `billing`. It shows the state of payments and of the ledger, and lets an operator resolve stuck
 * payments and failed refunds.
 */
import {
  type Arguments,
  type Ask,
  type Column,
  formatFields,
  formatTable,
  formatTime,
  type Output,
  omitUndefined,
  selectVerb,
  stringOption,
  toOutput,
  UsageError,
} from "#backbone/repl";
import { replCommand } from "./command.ts";

interface StatusCount {
  status: string;
  count: number;
}
interface BillingState {
  payments: StatusCount[];
  webhooks: StatusCount[];
  stuck: number;
  failedRefunds: number;
  imbalance: { currency: string; amount: number }[];
}
interface StuckPayment {
  payment: { id: string; status: string; amount: number; currency: string };
  reason: string;
  nextLookAt: string | null;
}
interface Webhook {
  provider: string;
  type: string;
  status: string;
  paymentId: string | null;
  receivedAt: string;
}
interface Refund {
  id: string;
  paymentId: string;
  amount: number;
  currency: string;
  failure: string | null;
  warning?: string;
}
interface TrialBalance {
  lines: { account: string; currency: string; balance: number }[];
  balanced: boolean;
}
interface ReconcileResult {
  checked: number;
  items: {
    paymentId: string;
    ref: string;
    differences: { field: string; ours: string; theirs: string }[];
  }[];
}

const formatAmount = (amount: number, currency: string): string =>
  `${amount} ${currency}`;

const formatWarning = ({ id, warning }: Refund): string =>
  warning ? `\nWarning for ${id}: ${warning}` : "";

const formatState = ({
  payments,
  webhooks,
  stuck,
  failedRefunds,
  imbalance,
}: BillingState): string =>
  formatFields([
    ...payments.map(({ status, count }): [string, unknown] => [
      `payments ${status} today`,
      count,
    ]),
    ["payments stuck", stuck],
    ["refunds failed", failedRefunds],
    ...webhooks.map(({ status, count }): [string, unknown] => [
      `webhooks ${status} today`,
      count,
    ]),
    [
      "books",
      imbalance.length === 0 ? "balance" : `do NOT balance: ${JSON.stringify(imbalance)}`,
    ],
  ]);

const requireId = ({ id }: Arguments, verb: string): string => {
  if (typeof id !== "string") throw new UsageError(`billing ${verb} needs an id.`);
  return id;
};

const requireReason = (args: Arguments, verb: string): string => {
  const reason = stringOption(args, "reason");
  if (reason === undefined) throw new UsageError(`billing ${verb} needs --reason "why".`);
  return reason;
};
/**
 * Returns `{ reason }` if `--reason` is given, and otherwise an empty object. The reason is recorded in the building's
 * audit log.
 */
const readOptionalReason = (args: Arguments) =>
  omitUndefined({ reason: stringOption(args, "reason") });

const createResolveCommand =
  (verb: string, outcome: string, successText: string) =>
  (ask: Ask, args: Arguments): Promise<Output> =>
    toOutput(
      ask("billing.resolvePayment", {
        id: requireId(args, verb),
        outcome,
        reason: requireReason(args, verb),
      }),
      () => successText,
    );

/**
 * Formats the stuck payments as a table. No column is truncated, because the runbook tells operators to look for
 * certain words in the reason.
 */
function formatStuckPayments(items: readonly StuckPayment[]): string {
  const columns: Column<StuckPayment>[] = [
    { title: "payment", value: ({ payment }) => payment.id },
    { title: "status", value: ({ payment }) => payment.status },
    {
      title: "amount",
      value: ({ payment }) => formatAmount(payment.amount, payment.currency),
      right: true,
    },
    { title: "next look", value: ({ nextLookAt }) => formatTime(nextLookAt) },
    { title: "reason", value: ({ reason }) => reason },
  ];
  return formatTable(
    items,
    columns.map((column) => ({ ...column, whole: true })),
    "No payment is stuck.",
  );
}

const subcommands: Record<string, (ask: Ask, args: Arguments) => Promise<Output>> = {
  stuck: (ask) =>
    toOutput(ask("billing.listStuckPayments"), ({ items }: { items: StuckPayment[] }) =>
      formatStuckPayments(items),
    ),
  refunds: (ask) =>
    toOutput(
      ask("billing.listAllRefunds", { status: "failed" }),
      ({ items }: { items: Refund[] }) =>
        formatTable(
          items,
          [
            { title: "refund", value: ({ id }) => id, whole: true },
            {
              title: "amount",
              value: ({ amount, currency }) => formatAmount(amount, currency),
              right: true,
            },
            { title: "reason", value: ({ failure }) => failure },
          ],
          "No refund has failed.",
        ) + items.map(formatWarning).join(""),
    ),
  balance: (ask) =>
    toOutput(ask("billing.trialBalance"), ({ lines, balanced }: TrialBalance) => {
      const columns = formatTable(lines, [
        { title: "account", value: ({ account }) => account, whole: true },
        {
          title: "balance",
          value: ({ balance, currency }) => formatAmount(balance, currency),
          right: true,
        },
      ]);
      return `${columns}\n\n${balanced ? "The books balance." : "The books do NOT balance."}`;
    }),
  reconcile: (ask) =>
    toOutput(
      ask("billing.reconcile", { limit: 100 }),
      ({ checked, items }: ReconcileResult) =>
        formatTable(
          items.flatMap(({ paymentId, differences }) =>
            differences.map((difference) => ({ paymentId, ...difference })),
          ),
          [
            { title: "payment", value: ({ paymentId }) => paymentId, whole: true },
            { title: "field", value: ({ field }) => field },
            { title: "ours", value: ({ ours }) => ours },
            { title: "provider's", value: ({ theirs }) => theirs },
          ],
          `The last ${checked} payments match the provider's data.`,
        ),
    ),
  look: (ask, args) =>
    toOutput(
      ask("billing.lookAtPayment", {
        id: requireId(args, "look"),
        ...readOptionalReason(args),
      }),
      ({ status }: { status: string }) =>
        `The payment is ${status}; the provider is being asked.`,
    ),
  retry: (ask, args) =>
    toOutput(
      ask("billing.retryRefund", {
        id: requireId(args, "retry"),
        ...readOptionalReason(args),
      }),
      () => "The refund is being sent again.",
    ),
  cancel: (ask, args) =>
    toOutput(
      ask("billing.cancelPayment", {
        id: requireId(args, "cancel"),
        reason: requireReason(args, "cancel"),
      }),
      () =>
        "The payment is being cancelled at the provider. If it was paid in the meantime, that counts.",
    ),
  refund: createResolveCommand("refund", "refunded", "What was due is being refunded."),
  keep: createResolveCommand(
    "keep",
    "kept",
    "The money is booked as paid another way, and the payment is not listed any more. If a job's earning is still missing, it is listed again.",
  ),
  settle: (ask, args) =>
    toOutput(
      ask("billing.settleRefund", {
        id: requireId(args, "settle"),
        reason: requireReason(args, "settle"),
      }),
      (refund: Refund) =>
        `The refund was booked as paid from the building's bank account.${formatWarning(refund)}`,
    ),
  webhooks: (ask) =>
    toOutput(
      ask("billing.listWebhooks", { limit: 50 }),
      ({ items }: { items: Webhook[] }) =>
        formatTable(
          items,
          [
            { title: "received", value: ({ receivedAt }) => formatTime(receivedAt) },
            { title: "from", value: ({ provider }) => provider },
            { title: "type", value: ({ type }) => type },
            { title: "became", value: ({ status }) => status },
            { title: "payment", value: ({ paymentId }) => paymentId, whole: true },
          ],
          "No webhooks have arrived.",
        ),
    ),
};

export const billing = replCommand({
  command: "billing [verb] [id]",
  description:
    "Payments by status, webhooks, and whether the ledger balances. Verbs: stuck, refunds (failed ones), balance, " +
    "reconcile (with the payment provider), webhooks; look <payment>, cancel <payment>, refund <payment>, " +
    "keep <payment> (paid another way), retry <refund>, settle <refund> (paid from the bank account).",
  example: "billing stuck",
  options: [
    {
      option: "--reason <text>",
      description: "look, cancel, refund, keep, retry, settle: reason for the audit log",
    },
  ],
  words: async (precedingWords) =>
    precedingWords.length === 0 ? Object.keys(subcommands) : [],
  run: (ask, args) =>
    args.verb === undefined
      ? toOutput(ask("billing.billingState"), formatState)
      : selectVerb(subcommands, "billing", args)(ask, args),
});
