/**
 * The part of the billing service's contract that declares the lists and actions which span all buildings of a manager.
 */

import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action } from "#shared/contract";
import { command, described, Id, line, nullable, patterned } from "#shared/fields";
import { FileName, Sha256 } from "#shared/files/file-links";
import { tableOptions } from "#shared/tables/schemas";
import {
  MAX_FILE_BYTES,
  TransferSchema,
  transferFilter,
} from "../../documents/bank-files/contract.ts";
import { Amount, Currency, Day } from "../../documents/basics/schemas.ts";
import { OpenUnitSchema, RunSchema } from "../../sources/house-fees/schemas.ts";
import { DebtorSchema } from "../reports/contract.ts";

const idList = (maxItems: number) =>
  Type.Array(Id, { minItems: 1, maxItems, uniqueItems: true });
const scopeParams = {
  buildingIds: Type.Optional(
    described(
      idList(100),
      "The buildings to include. The default is all buildings that the caller manages.",
    ),
  ),
};

export const MAX_DEBTORS = 5_000;
export const MAX_PREVIEWS = 100;

const FeeSchema = Type.Object({
  buildingId: Id,
  planId: Id,
  name: Type.String(),
  period: described(Type.String(), "The plan's period in which the month lies."),
  currency: Currency,
  run: nullable(RunSchema),
  preview: Type.Optional(
    Type.Object({
      invoices: Type.Integer({
        description:
          "The number of invoices that are left to issue, including existing drafts.",
      }),
      total: described(Amount, "The total of those invoices, including tax."),
      open: Type.Array(OpenUnitSchema),
    }),
  ),
  refusal: Type.Optional(
    Type.Object(
      { code: Type.String(), message: Type.String() },
      { description: "The error that prevented a preview." },
    ),
  ),
});

export const FoundPayersSchema = Type.Object({
  items: Type.Array(
    Type.Object({ id: Id, buildingId: Id, name: Type.String(), address: Type.String() }),
  ),
  isMore: Type.Boolean(),
});

export const portfolioActions = {
  listAllDebtors: action({
    summary: "List the debtors of all the caller's buildings, overdue ones first",
    access: "manager",
    params: {
      ...scopeParams,
      date: Type.Optional(
        described(
          Day,
          "Return the debts as they were at the end of this day. The default is now.",
        ),
      ),
      overdue: Type.Optional(
        Type.Boolean({
          description: "If true, only debtors with an overdue debt are listed.",
        }),
      ),
      limit: Type.Optional(
        Type.Integer({ minimum: 1, maximum: MAX_DEBTORS, default: 50 }),
      ),
    },
    result: Type.Object({
      items: Type.Array(
        Type.Object({
          ...DebtorSchema.properties,
          buildingId: Id,
          units: Type.Array(Type.Object({ unitId: Id, unitName: Type.String() })),
        }),
      ),
      count: Type.Integer({
        description: "The total number of debtors, including those beyond the limit.",
      }),
      totals: Type.Array(
        Type.Object({ currency: Currency, open: Amount, overdue: Amount }),
      ),
      isIssuing: Type.Boolean({
        description:
          "True if a charge run is still issuing invoices, so that more debts may follow.",
      }),
    }),
    rest: { method: "GET", path: "/debtors" },
  }),
  listAllTransfers: action({
    summary: "List the entries of the bank accounts of all the caller's buildings",
    access: "manager",
    params: { ...scopeParams, ...transferFilter, ...pagingParams },
    result: Type.Object({
      ...pageOf(TransferSchema).properties,
      isMatching: Type.Boolean({
        description:
          "True if a statement is still being matched, so that the list may still change.",
      }),
      hasDoubtful: Type.Boolean({
        description: "True if any of these buildings has a transfer with a `doubt`.",
      }),
    }),
    rest: { method: "GET", path: "/transfers" },
  }),
  findPayers: action({
    summary: "Find payer accounts of the caller's buildings by name",
    access: "manager",
    params: { q: line(80) },
    result: FoundPayersSchema,
  }),
  listFees: action({
    summary:
      "List what the charge plans of all the caller's buildings have charged for a month",
    access: "manager",
    params: {
      ...scopeParams,
      month: patterned(
        "^2[0-9]{3}-(0[1-9]|1[0-2])$",
        "must be a month, such as 2026-01",
        { examples: ["2026-01"] },
      ),
      preview: Type.Optional(
        Type.Boolean({
          description: `If true, the first ${MAX_PREVIEWS} plans also get a preview of what is left to charge. Nothing is stored.`,
        }),
      ),
    },
    result: Type.Object({ items: Type.Array(FeeSchema) }),
    rest: { method: "GET", path: "/fees" },
  }),
  locateStatement: action({
    summary:
      "Find out which of the caller's buildings use the bank accounts in a statement file. Nothing is stored",
    access: "manager",
    params: {
      name: Type.Optional(FileName),
      sha256: Sha256,
      encoding: tableOptions.encoding,
    },
    result: Type.Object({
      accounts: Type.Array(
        Type.Object({
          account: described(
            Type.String(),
            "The account number or IBAN, as the file gives it.",
          ),
          buildingIds: Type.Array(Id),
        }),
        {
          description:
            "The bank accounts in the file, each with the buildings that use it. The list is empty if the file names no account, as with some exports.",
        },
      ),
    }),
    rest: {
      ...command("/statements/locate"),
      query: ["name", "encoding"],
      perMinute: 120,
      upload: { maxBytes: MAX_FILE_BYTES },
    },
  }),
  printRuns: action({
    summary:
      "Download one PDF with the issued invoices of several runs whose payers have neither a user account nor an e-mail address",
    access: "manager",
    params: { runIds: idList(100) },
    result: Type.Unknown(),
    rest: {
      method: "GET",
      path: "/letters.pdf",
      download: true,
      perMinute: 10,
      problems: [404, 409],
    },
  }),
  printReminders: action({
    summary:
      "Download one PDF with a reminder letter for each of the given payer accounts that has overdue debts",
    access: "manager",
    params: { accountIds: idList(100) },
    result: Type.Unknown(),
    rest: {
      method: "GET",
      path: "/reminders.pdf",
      download: true,
      perMinute: 10,
      problems: [404, 409],
    },
  }),
};
