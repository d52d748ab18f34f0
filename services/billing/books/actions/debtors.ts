import { implement } from "#shared/domain/implement";
import type { InvoiceDoc } from "../../invoicing/model.ts";
import { checkManages, invoices } from "../../invoicing/repository.ts";

const OWED: InvoiceDoc["status"][] = ["issued", "partly_paid", "overdue"];

interface Debt {
  payerId: string | null;
  buyer: InvoiceDoc["buyer"];
  currency: string;
  open: number;
  overdue: number;
  invoices: number;
  oldestDueAt: Date | null;
  reminders: number;
}

const REST = { $subtract: ["$total", { $add: ["$paid", "$credited"] }] };

/** One row per payer and currency. */
const DEBTS = [
  // The name is taken from the newest invoice.
  { $sort: { _id: -1 } },
  {
    $group: {
      _id: { account: "$account", currency: "$currency" },
      payerId: { $first: "$payerId" },
      buyer: { $first: "$buyer" },
      currency: { $first: "$currency" },
      open: { $sum: REST },
      overdue: { $sum: { $cond: [{ $eq: ["$status", "overdue"] }, REST, 0] } },
      invoices: { $sum: 1 },
      oldestDueAt: { $min: "$dueAt" },
      reminders: { $max: "$reminders" },
    },
  },
  { $sort: { overdue: -1, open: -1, _id: 1 } },
];

export const listDebtors = implement(
  "billing.listDebtors",
  async ({ params: { id: buildingId }, actor, store: { db } }) => {
    checkManages(actor, buildingId);
    const owed = { buildingId, kind: "invoice", status: { $in: OWED } };
    const found = await invoices(db)
      .aggregate<Debt>([{ $match: owed }, ...DEBTS])
      .toArray();
    return {
      items: found.map(({ buyer: { name, address }, oldestDueAt, ...debt }) => ({
        payerId: debt.payerId,
        name,
        address,
        currency: debt.currency,
        open: debt.open,
        overdue: debt.overdue,
        invoices: debt.invoices,
        oldestDueAt: oldestDueAt?.toISOString() ?? null,
        reminders: debt.reminders,
      })),
    };
  },
);
