/**
 * The part of the billing service's contract that declares the spreadsheet imports: charges, opening balances and
 * individual fee amounts of units.
 */
import Type, { type TProperties } from "typebox";
import { action } from "#shared/contract";
import { closed, described, Id, line, nullable, oneOf } from "#shared/fields";
import { TABLE_LIMITS } from "#shared/tables/limits";
import {
  buildFileParams,
  buildTableBody,
  RejectedSchema,
  tableOptions,
  tableResult,
} from "#shared/tables/schemas";
import { MAX_AMOUNT } from "../../documents/basics/money.ts";
import { Amount, Day } from "../../documents/basics/schemas.ts";
import { TaxRate, taxCategory } from "../../documents/invoices/schemas.ts";
import { Period } from "../../sources/house-fees/schemas.ts";
import {
  MAX_CHARGE_TEXT,
  MAX_FILE_BYTES,
  MAX_SHEET_ROWS,
  MAX_SIGN_WORD,
} from "./schemas.ts";

const commonOptions = {
  dryRun: Type.Optional(
    described(Type.Boolean(), "Return the changes and errors without writing anything."),
  ),
  ...tableOptions,
};
const signWordOption = (side: string) =>
  Type.Optional(
    described(
      line(MAX_SIGN_WORD),
      `The word in the column \`direction\` that marks ${side}. If only the word for the opposite side is sent, an empty cell marks this side. The default is the word from the last import with the same headings.`,
    ),
  );
const signOptions = {
  debtWord: signWordOption("a debt"),
  creditWord: signWordOption("credit"),
};
const warnings = Type.Optional(
  described(
    RejectedSchema,
    "In a dry run, the columns that may say which amounts are credit. The import is rejected until the request explains or ignores them.",
  ),
);
const balanceOptions = {
  day: described(Day, "The balances are those at the beginning of this day."),
  payer: Type.Optional(
    described(
      oneOf("owner", "tenant"),
      "Whether the balances belong to the units' owners or tenants. The default is `owner`.",
    ),
  ),
  positive: Type.Optional(
    described(
      oneOf("debt", "credit"),
      "Whether a positive amount in the file is a debt or credit. The default is `debt`.",
    ),
  ),
  replace: Type.Optional(
    described(
      Type.Boolean(),
      "If true, an existing opening balance that differs from the file is reversed and replaced, if the file has all units of its payer. Otherwise the file is rejected.",
    ),
  ),
  ...commonOptions,
  ...signOptions,
};
const amountOptions = {
  period: described(Period, "The first period to which the amounts apply."),
  ...commonOptions,
};

const unitCells = { unit: line(200), staircase: Type.Optional(line(200)) };
const minorUnits = (minimum: number) =>
  Type.Integer({
    minimum,
    maximum: MAX_AMOUNT,
    description: "In minor units, tax included.",
  });
const rowsOrFile = <P extends TProperties>(row: P) => ({
  rows: Type.Optional(
    Type.Array(Type.Object(row, closed), { minItems: 1, maxItems: MAX_SHEET_ROWS }),
  ),
  ...buildFileParams(MAX_FILE_BYTES),
});
const reportFields = {
  dryRun: Type.Boolean(),
  unchanged: Type.Integer(),
  rejected: RejectedSchema,
  ...tableResult,
};
const uploadRoute = {
  method: "POST",
  textBody: buildTableBody(MAX_FILE_BYTES),
  perMinute: 20,
} as const;

export const sheetActions = {
  importOpeningBalances: action({
    summary:
      "Import the payers' debts and credit from the earlier system, from JSON, CSV or .xlsx with the columns unit and amount",
    access: "manager",
    params: {
      id: Id,
      ...balanceOptions,
      ...rowsOrFile({
        ...unitCells,
        name: Type.Optional(line(200)),
        amount: minorUnits(-MAX_AMOUNT),
      }),
    },
    result: Type.Object({
      debt: described(Amount, "The sum of the file's debts, in minor units, with tax."),
      credit: described(Amount, "The sum of the file's credit balances, in minor units."),
      changes: Type.Array(
        Type.Object({
          unitNames: Type.Array(Type.String()),
          name: Type.String(),
          before: nullable(Amount),
          beforeDay: Type.Optional(
            described(Day, "The day of the balance that is replaced."),
          ),
          amount: Amount,
        }),
        {
          description:
            "The new or changed opening balances, one for each payer. A negative amount is credit.",
        },
      ),
      warnings,
      ...reportFields,
    }),
    rest: {
      ...uploadRoute,
      path: "/buildings/{id}/opening-balances/import",
      query: Object.keys(balanceOptions),
    },
  }),
  importUnitAmounts: action({
    summary:
      "Import individual amounts for units in a charge plan, starting with a given period, from JSON, CSV or .xlsx with the columns unit and amount",
    access: "manager",
    params: {
      id: Id,
      ...amountOptions,
      ...rowsOrFile({ ...unitCells, amount: Type.Optional(minorUnits(0)) }),
    },
    result: Type.Object({
      total: described(
        Amount,
        "The total that all units pay for one full period after the import, in minor units and including tax.",
      ),
      unlisted: Type.Integer({
        description:
          "The number of units that have no row in the file. They keep their amounts.",
      }),
      changes: Type.Array(
        Type.Object({
          unitId: Id,
          unitName: Type.String(),
          before: Amount,
          amount: Amount,
        }),
      ),
      ...reportFields,
    }),
    rest: {
      ...uploadRoute,
      path: "/charge-plans/{id}/unit-amounts/import",
      query: Object.keys(amountOptions),
    },
  }),
};

const flag = (description: string) => Type.Optional(Type.Boolean({ description }));

const chargeOptions = {
  dryRun: flag("Return the charges and errors without writing anything."),
  partial: flag(
    "If true, the valid rows are imported and the invalid rows are reported. Otherwise, one invalid row causes the whole file to be rejected.",
  ),
  payer: Type.Optional(
    described(
      oneOf("owner", "tenant"),
      "Whether to charge each unit's owner or tenant, as of the due day. The default is `owner`.",
    ),
  ),
  taxRate: Type.Optional(TaxRate),
  taxCategory: Type.Optional(taxCategory),
  ...tableOptions,
  ...signOptions,
};

const RowSchema = Type.Object(
  {
    ...unitCells,
    text: line(MAX_CHARGE_TEXT),
    amount: Type.Integer({
      minimum: -MAX_AMOUNT,
      maximum: MAX_AMOUNT,
      description: "In minor units, tax included. Below 0 for a refund.",
    }),
    due: Day,
  },
  closed,
);

export const chargeActions = {
  importCharges: action({
    summary:
      "Draft invoices from JSON, CSV or .xlsx with the columns unit, text, amount and due. Rows that were imported before are not charged again",
    access: "manager",
    params: {
      id: Id,
      ...chargeOptions,
      rows: Type.Optional(Type.Array(RowSchema, { minItems: 1, maxItems: 1_000 })),
      ...buildFileParams(MAX_FILE_BYTES),
    },
    result: Type.Object({
      dryRun: Type.Boolean(),
      runId: nullable(
        described(Id, "The run with the new drafts; null if none were written."),
      ),
      added: Type.Integer(),
      unchanged: Type.Integer({
        description:
          "The number of rows that were imported before, and are not charged again.",
      }),
      total: described(
        Amount,
        "The sum of the added charges less refunds, in minor units and including tax.",
      ),
      charges: Type.Array(
        Type.Object({
          line: Type.Integer(),
          unitId: Id,
          unitName: Type.String(),
          payerId: nullable(Id),
          name: nullable(Type.String()),
          text: Type.String(),
          amount: Amount,
          due: Day,
        }),
        { description: `The first ${TABLE_LIMITS.maxTold} of the added charges.` },
      ),
      rejected: RejectedSchema,
      warnings,
      ...tableResult,
    }),
    rest: {
      method: "POST",
      path: "/buildings/{id}/charges/import",
      query: Object.keys(chargeOptions),
      textBody: buildTableBody(MAX_FILE_BYTES),
      perMinute: 20,
    },
  }),
};
