/**
 * The part of billing's contract for recurring house fees: the fee plans, their runs (one period's batch of invoices),
 * and what each unit owes.
 */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action, event } from "#shared/contract";
import { byId, command, creation, described, Id, nullable } from "#shared/fields";
import { RejectedSchema } from "#shared/tables/schemas";
import { Amount, Currency, Day, Reason } from "../../documents/basics/schemas.ts";
import { InvoiceSchema, LanguageSchema } from "../../documents/invoices/schemas.ts";
import {
  correctionFields,
  FeeUnitInputSchema,
  FeeUnitSchema,
  Period,
  PlanChangeSchema,
  PlanInputSchema,
  PlanSchema,
  PreviewSchema,
  RunSchema,
  UnitAmountInputSchema,
} from "./schemas.ts";
import { runStates } from "./states.ts";

/** Resource schemas, keyed by their public names. */
export const feeSchemas = {
  ChargePlan: PlanSchema,
  ChargeRun: RunSchema,
  FeeUnit: FeeUnitSchema,
};
export const feeStateMachines = { "a run of a charge plan": runStates };

const planEventFields = {
  planId: Id,
  name: Type.String(),
  buildingId: Id,
  period: Type.String({
    description: "The charged period, such as 2027-01, 2027-Q1 or 2027.",
  }),
};
/**
 * These events report only what billing does automatically, because a manager who charges a plan manually already knows
 * the result.
 */
export const feeEvents = {
  "charge_plan.charged": event({
    ...planEventFields,
    runId: Id,
    invoices: Type.Integer(),
    total: Amount,
    currency: Currency,
    isIssued: Type.Boolean({
      description: "Whether the invoices were issued; otherwise they are drafts.",
    }),
    open: Type.Integer({
      description: "The number of units with days for which no payer is known.",
    }),
  }),
  "charge_run.outdated": event({
    buildingId: Id,
    invoices: Type.Integer({
      description: "The number of invoices and drafts that await a correction.",
    }),
  }),
  "charge_plan.blocked": event({
    ...planEventFields,
    code: Type.String({
      description: "The error code that a preview of the plan would return.",
    }),
  }),
};

/**
 * The events that report a change to a unit or its payer. Billing stores the areas from `unit_areas.imported`. After
 * each of the other events, it checks its fee invoices again.
 */
export const feeConsumes = [
  "resident.unverified",
  "residency.updated",
  "contact_list.updated",
  "unit.updated",
  "unit.retired",
  "unit.restored",
  "unit_areas.imported",
] as const;

const periodParams = { id: Id, period: Period };
const buildingListParams = { id: Id, ...pagingParams };
const correctionParams = {
  id: Id,
  unitId: Type.Optional(Id),
  runId: Type.Optional(
    described(
      Id,
      "Checks only this run. Its invoices are then also corrected if the plan's amount has changed.",
    ),
  ),
  discounts: Type.Optional(
    Type.Array(
      Type.String({
        pattern: "^[0-9a-f-]{36}:[0-9]{1,15}$",
        errorMessage:
          "must be a credit note's id, a colon, and an amount in minor units such as 2500",
      }),
      {
        maxItems: 1_000,
        description:
          "One `<id>:<minor units>` for each credit note in `notes`. The amount says how much of the note is a discount on top of the right fee.",
      },
    ),
  ),
};

export const feeActions = {
  createPlan: action({
    summary:
      "Create a charge plan, which says what the units of a building owe every month, quarter or year",
    access: "manager",
    worksWhenRetired: false,
    params: { id: Id, ...PlanInputSchema.properties },
    result: PlanSchema,
    rest: creation("/buildings/{id}/charge-plans", "/charge-plans/{id}"),
  }),
  listPlans: action({
    summary: "List the charge plans of a building",
    access: "manager",
    params: buildingListParams,
    result: pageOf(PlanSchema),
    rest: { method: "GET", path: "/buildings/{id}/charge-plans" },
  }),
  getPlan: action({
    summary: "Show a charge plan",
    access: "manager",
    params: byId,
    result: PlanSchema,
    rest: { method: "GET", path: "/charge-plans/{id}" },
  }),
  updatePlan: action({
    summary:
      "Change a charge plan's name, amount or last day. Issued invoices are not affected",
    access: "manager",
    params: { id: Id, ...PlanChangeSchema.properties },
    result: PlanSchema,
    rest: { method: "PATCH", path: "/charge-plans/{id}" },
  }),
  putUnitAmounts: action({
    summary:
      "Set individual amounts for units in a charge plan, starting with a given period. The amounts of the other units don't change",
    access: "manager",
    params: {
      ...periodParams,
      units: Type.Array(UnitAmountInputSchema, { minItems: 1, maxItems: 1_000 }),
    },
    result: PlanSchema,
    rest: { method: "PUT", path: "/charge-plans/{id}/unit-amounts" },
  }),
  previewPlan: action({
    summary:
      "Preview who would owe what for a period of a charge plan. Nothing is stored",
    access: "manager",
    params: periodParams,
    result: PreviewSchema,
    rest: { method: "GET", path: "/charge-plans/{id}/preview" },
  }),
  createRun: action({
    summary:
      "Create a charge run, which drafts the invoices of a period. Repeating the request adds missing invoices and replaces outdated drafts",
    access: "manager",
    params: periodParams,
    result: RunSchema,
    rest: creation("/charge-plans/{id}/runs", "/charge-runs/{id}", { perMinute: 120 }),
  }),
  listRuns: action({
    summary: "List the runs of a building's charge plans",
    access: "manager",
    params: buildingListParams,
    result: pageOf(RunSchema),
    rest: { method: "GET", path: "/buildings/{id}/charge-runs" },
  }),
  getRun: action({
    summary: "Show a charge run and its progress",
    access: "manager",
    params: byId,
    result: RunSchema,
    rest: { method: "GET", path: "/charge-runs/{id}" },
  }),
  issueRun: action({
    summary:
      "Issue all drafts of a run in the background, resuming after a crash; the run shows the progress",
    access: "manager",
    params: byId,
    result: RunSchema,
    rest: command("/charge-runs/{id}/issue"),
  }),
  redraftRun: action({
    summary:
      "Replace all drafts of a run with new ones, calculated from the current charge plan",
    access: "manager",
    params: byId,
    result: RunSchema,
    rest: { ...command("/charge-runs/{id}/redraft"), perMinute: 20 },
  }),
  discardRun: action({
    summary: "Discard all drafts of a run. This also stops a run that is being issued",
    access: "manager",
    params: byId,
    result: RunSchema,
    rest: command("/charge-runs/{id}/discard"),
  }),
  creditRun: action({
    summary:
      "Reverse a whole charge run: its drafts are discarded, and its invoices are credited in the background. What was paid becomes credit",
    access: "manager",
    params: { id: Id, reason: Reason },
    result: RunSchema,
    rest: command("/charge-runs/{id}/credit"),
  }),
  printRun: action({
    summary:
      "Download one PDF with the issued invoices of a run whose payers have neither a user account nor an e-mail address",
    access: "manager",
    params: byId,
    result: Type.Unknown(),
    rest: {
      method: "GET",
      path: "/charge-runs/{id}/letters.pdf",
      download: true,
      perMinute: 10,
      problems: [409],
    },
  }),
  listFeeCorrections: action({
    summary:
      "List the fees that differ from what is owed after a move or a change to a unit, and the charges that would replace them. Nothing is stored",
    access: "manager",
    params: correctionParams,
    result: Type.Object(correctionFields),
    rest: { method: "GET", path: "/buildings/{id}/fee-corrections", problems: [409] },
  }),
  correctFees: action({
    summary:
      "Correct the fees that differ from what is owed, by crediting them and charging the right ones. You can limit this to a unit, a run or certain invoices",
    access: "manager",
    params: {
      ...correctionParams,
      invoiceIds: Type.Optional(Type.Array(Id, { minItems: 1, maxItems: 1_000 })),
    },
    result: Type.Object({
      ...correctionFields,
      invoices: Type.Array(InvoiceSchema, {
        description: "The credit notes, and the new invoices and drafts.",
      }),
    }),
    rest: { method: "POST", path: "/buildings/{id}/fee-corrections", perMinute: 20 },
  }),
  invoiceAddressee: action({
    summary:
      "Where the invoice of a payer without a login is mailed to; null if no address is known",
    access: "internal",
    params: byId,
    result: Type.Object({
      addressee: nullable(
        Type.Object({
          email: Type.String(),
          name: Type.String(),
          language: LanguageSchema,
        }),
      ),
    }),
  }),
  putFeeUnits: action({
    summary:
      "Set shares, areas and payers of units. Units that are not named stay as they are",
    access: "manager",
    params: {
      id: Id,
      units: Type.Array(FeeUnitInputSchema, { minItems: 1, maxItems: 1_000 }),
      from: Type.Optional(
        described(
          Day,
          "The day from which the new shares and areas apply. By default, they apply from the first period that has neither ended nor been issued.",
        ),
      ),
    },
    result: Type.Object({
      changed: Type.Integer(),
      warnings: Type.Optional(
        described(
          RejectedSchema,
          "Warnings about payers who may not be charged as you intended.",
        ),
      ),
    }),
    rest: { method: "PUT", path: "/buildings/{id}/fee-units" },
  }),
  listFeeUnits: action({
    summary:
      "List the units for which a share, an area or payers have been set, with these values",
    access: "manager",
    params: buildingListParams,
    result: pageOf(FeeUnitSchema),
    rest: { method: "GET", path: "/buildings/{id}/fee-units" },
  }),
};
