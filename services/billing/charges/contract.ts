/** The import of charges in billing's contract. */
import Type from "typebox";
import { action } from "#shared/contract";
import { closed, described, Id, line, nullable, oneOf } from "#shared/fields";
import { TABLE_LIMITS } from "#shared/tables/limits";
import {
  RejectedSchema,
  tableBody,
  tableFile,
  tableOptions,
  tableResult,
} from "#shared/tables/schemas";
import { Day, TaxRate, taxCategory } from "../invoicing/schemas.ts";
import { MAX_AMOUNT } from "../money.ts";
import { Amount } from "../payments/schemas.ts";
import { MAX_CHARGE_TEXT, MAX_FILE_BYTES } from "./schemas.ts";

const flag = (description: string) => Type.Optional(Type.Boolean({ description }));

const options = {
  dryRun: flag("Return the charges and errors without writing anything."),
  partial: flag(
    "Import the valid rows and report the others. Otherwise, one invalid row refuses all.",
  ),
  payer: Type.Optional(
    described(
      oneOf("owner", "tenant"),
      "Who is asked to pay, as of the due day. Default: the owner.",
    ),
  ),
  taxRate: Type.Optional(TaxRate),
  taxCategory: Type.Optional(taxCategory),
  ...tableOptions,
};

const RowSchema = Type.Object(
  {
    unit: line(200),
    text: line(MAX_CHARGE_TEXT),
    amount: Type.Integer({
      minimum: 1,
      maximum: MAX_AMOUNT,
      description: "In minor units, tax included.",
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
      ...options,
      rows: Type.Optional(Type.Array(RowSchema, { minItems: 1, maxItems: 1_000 })),
      ...tableFile(MAX_FILE_BYTES),
    },
    result: Type.Object({
      dryRun: Type.Boolean(),
      runId: nullable(
        described(Id, "The run with the new drafts; null if none were written."),
      ),
      added: Type.Integer(),
      unchanged: Type.Integer({ description: "Rows that were imported before." }),
      total: described(Amount, "The sum of the added charges, in minor units."),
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
        { description: `The first ${TABLE_LIMITS.maxTold} that are added.` },
      ),
      rejected: RejectedSchema,
      ...tableResult,
    }),
    rest: {
      method: "POST",
      path: "/buildings/{id}/charges/import",
      query: Object.keys(options),
      textBody: tableBody(MAX_FILE_BYTES),
      perMinute: 20,
    },
  }),
};
