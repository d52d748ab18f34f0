/** Invoicing's part of the service. */

import type { Db } from "mongodb";
import { fees } from "../fees/parts.ts";
import { bankStatements } from "../statements/parts.ts";
import { chargeReminder } from "./charge-reminder.ts";
import { invoicePayment } from "./from-payment.ts";
import { creditRefund } from "./from-refund.ts";
import { onBuilding } from "./handlers/on-building.ts";
import { dueInvoices } from "./overdue.ts";
import { remind, remindAsEarlier } from "./reminders.ts";
import { ensureInvoiceIndexes } from "./repository.ts";

export const invoicing = {
  handlers: {
    ...onBuilding,
    ...fees.handlers,
  },
  jobs: [
    invoicePayment,
    creditRefund,
    dueInvoices,
    remind,
    remindAsEarlier,
    chargeReminder,
    ...fees.jobs,
    ...bankStatements.jobs,
  ],
  indexes: async (db: Db): Promise<void> => {
    await Promise.all([
      ensureInvoiceIndexes(db),
      fees.indexes(db),
      bankStatements.indexes(db),
    ]);
  },
};
