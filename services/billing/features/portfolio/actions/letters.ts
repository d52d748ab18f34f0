import { implement } from "#shared/domain/implement";
import { printRuns as printInvoices } from "../../../sources/house-fees/print-runs.ts";
import { printLetters } from "../../reminders/print.ts";

export const printRuns = implement("billing.printRuns", (context) =>
  printInvoices(context, context.params.runIds),
);

export const printReminders = implement("billing.printReminders", (context) =>
  printLetters(context, context.params.accountIds),
);
