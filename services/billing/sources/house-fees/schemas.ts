/** API schemas for charge plans, units and runs. */
import Type from "typebox";
import { RefusalSchema } from "#shared/domain/refusal";
import {
  closed,
  described,
  Email,
  Id,
  line,
  nullable,
  oneOf,
  PostalAddress,
  resource,
} from "#shared/fields";
import { BASIS_POINTS, MAX_AMOUNT } from "../../documents/basics/money.ts";
import { Amount, Day } from "../../documents/basics/schemas.ts";
import {
  TaxCategorySchema,
  TaxRate,
  taxCategory,
} from "../../documents/invoices/schemas.ts";

const Basis = oneOf("unit", "share", "area");
const Interval = oneOf("month", "quarter", "year");
const PayerKind = oneOf("owner", "tenant");
const Automatic = oneOf("draft", "issue");

export const Period = Type.String({
  minLength: 4,
  maxLength: 7,
  examples: ["2026-01"],
  pattern: "^[0-9]{4}(-(Q[1-4]|[0-9]{2}))?$",
  errorMessage: "must be a month, quarter or year, as 2026-01, 2026-Q1 or 2026",
});

const planFields = {
  name: line(120),
  basis: described(
    Basis,
    "What the amount applies to: each unit, the whole building (split by shares), or one square metre.",
  ),
  amount: Type.Integer({
    minimum: 0,
    maximum: MAX_AMOUNT,
    description:
      "The amount per period in minor units, tax included. With 0, only units with their own amount are charged.",
  }),
  taxRate: Type.Optional(TaxRate),
  taxCategory: Type.Optional(taxCategory),
  interval: Interval,
  dueDay: Type.Optional(
    Type.Integer({
      minimum: 1,
      maximum: 28,
      description:
        "The day of the month on which the fee is due, in the first month of each period.",
    }),
  ),
  from: Day,
  to: Type.Optional(nullable(Day)),
  payer: Type.Optional(
    described(
      PayerKind,
      "Whether the plan charges each unit's owner or its tenant. The default is the owner.",
    ),
  ),
  automatic: Type.Optional(
    Type.Union([Automatic, Type.Null()], {
      description:
        "What happens automatically on the first day of each future period: invoices are drafted for review, or issued immediately. null: nothing.",
    }),
  ),
};
export const PlanInputSchema = Type.Object(planFields, closed);
export const PlanChangeSchema = Type.Partial(
  Type.Object({
    name: planFields.name,
    amount: planFields.amount,
    amountFrom: described(
      Period,
      "The first period for which the new amount applies. Earlier periods keep their amounts. Without this field, the plan's newest amount is overwritten.",
    ),
    to: nullable(Day),
    automatic: nullable(Automatic),
  }),
  closed,
);

export const UnitAmountInputSchema = Type.Object(
  {
    unitId: Id,
    amount: nullable(
      Type.Integer({
        minimum: 0,
        maximum: MAX_AMOUNT,
        description:
          "The unit's amount per period, in minor units and including tax. With null, the unit pays the plan's amount again.",
      }),
    ),
  },
  closed,
);

export const PlanSchema = Type.Object({
  ...resource,
  buildingId: Id,
  name: Type.String(),
  basis: Basis,
  amount: described(
    Amount,
    "The newest amount, in minor units and including tax. It applies after the last day of all `earlierRates`.",
  ),
  unitAmounts: Type.Optional(
    Type.Array(Type.Object({ unitId: Id, from: Day, amount: nullable(Amount) }), {
      description:
        "The amounts that individual units pay instead of the plan's amount, oldest first. With an `amount` of null, the unit pays the plan's amount again.",
    }),
  ),
  earlierRates: Type.Array(Type.Object({ until: Day, amount: Amount }), {
    description: "The amounts of earlier periods with their last days, oldest first.",
  }),
  taxRate: Type.Integer({ description: "The tax rate in basis points: 1900 is 19 %." }),
  taxCategory: TaxCategorySchema,
  interval: Interval,
  dueDay: Type.Integer(),
  from: Day,
  to: nullable(Day),
  payer: PayerKind,
  automatic: nullable(Automatic),
});

const HolderId = described(
  Id,
  "The id of this payer. Send it back when you correct the payer's name. A new name without the id is a new payer.",
);
const HolderRelation = described(
  PayerKind,
  "Whether this payer pays the owner's fees or the tenant's fees. It is required if the building has plans for both.",
);
const holderFields = {
  id: HolderId,
  isSamePerson: Type.Boolean({
    description:
      "Says what a new name for this `id` means: true for a corrected name, false for a sale or a move. It is required with a later first day, if the payer has an account or the new name keeps their `email` or `payerId`.",
  }),
  relation: HolderRelation,
  payerId: nullable(
    described(Id, "The id of the payer's user account, or null if the payer has none."),
  ),
  name: nullable(line(200)),
  address: nullable(PostalAddress),
  email: nullable(
    described(
      Email,
      "The address to which invoices are e-mailed if the payer has no user account.",
    ),
  ),
  from: nullable(
    Type.String({
      format: "date",
      description: "The first day charged; null if there is no start date.",
    }),
  ),
  to: nullable(
    Type.String({
      format: "date",
      description: "The last day charged; null if there is no end date.",
    }),
  ),
};
const Share = Type.Integer({
  minimum: 0,
  maximum: BASIS_POINTS,
  description:
    "The unit's share of the building, in basis points: 250 is 2.5 %. The shares of all units must add up to 100 %.",
});
const Area = Type.Integer({
  minimum: 1,
  maximum: 100_000_000,
  description: "The unit's area in hundredths of a square metre: 7250 is 72.5 m².",
});

export const FeeUnitInputSchema = Type.Object(
  {
    unitId: Id,
    share: Type.Optional(nullable(Share)),
    area: Type.Optional(nullable(Area)),
    holders: Type.Optional(
      nullable(
        Type.Array(Type.Partial(Type.Object(holderFields), closed), {
          maxItems: 20,
          description:
            "The complete list of the unit's payers and their days. With null, the unit's owners or tenants are charged.",
        }),
      ),
    ),
  },
  closed,
);

export const FeeUnitSchema = Type.Object({
  unitId: Id,
  buildingId: Id,
  share: nullable(Type.Integer()),
  area: nullable(Type.Integer()),
  holders: nullable(
    Type.Array(
      Type.Object({
        id: Type.Optional(HolderId),
        relation: Type.Optional(HolderRelation),
        payerId: nullable(Id),
        name: nullable(Type.String()),
        address: nullable(Type.String()),
        email: Type.Optional(nullable(Type.String())),
        from: nullable(Day),
        to: nullable(Day),
      }),
    ),
  ),
});

export const OpenUnitSchema = Type.Object(
  { unitId: Id, unitName: Type.String(), days: Type.Integer() },
  { description: "A unit with days for which no payer is known." },
);

const ChargeSchema = Type.Object({
  unitId: Id,
  unitName: Type.String(),
  payerId: nullable(Id),
  name: nullable(Type.String()),
  from: Day,
  to: Day,
  amount: Amount,
});

export const PreviewSchema = Type.Object({
  from: Day,
  to: Day,
  total: Amount,
  charges: Type.Array(ChargeSchema, {
    description: "Everything that is owed for the period.",
  }),
  missing: Type.Array(ChargeSchema, {
    description:
      "The charges that no invoice or up-to-date draft covers yet. A run creates drafts for exactly these charges.",
  }),
  runId: nullable(described(Id, "The period's run, if there is one.")),
  outdated: Type.Integer({
    description:
      "The number of drafts that differ from `charges`. The run can't be issued until it is drafted again.",
  }),
  mispriced: Type.Integer({
    description:
      "The number of issued invoices whose amount differs from the plan's price for their days.",
  }),
  wrong: Type.Integer({
    description:
      "The number of invoices and drafts that charge their payer for days that this payer does not owe. See `/buildings/{id}/fee-corrections`.",
  }),
  open: Type.Array(OpenUnitSchema),
});

const NoteSchema = Type.Object({
  id: Id,
  number: Type.String(),
  text: Type.String(),
  amount: Amount,
  isMistake: Type.Boolean(),
});

export const correctionFields = {
  corrections: Type.Array(
    Type.Object({
      runId: Id,
      invoiceId: Id,
      number: nullable(
        Type.String({ description: "The invoice number. It is null for a draft." }),
      ),
      charged: ChargeSchema,
      credited: described(
        Amount,
        "The part of the invoice that credit notes have already cancelled, including tax.",
      ),
      removedDays: Type.Optional(
        Type.Array(Type.Pick(ChargeSchema, ["from", "to"]), {
          description: "The days that the payer does not owe.",
        }),
      ),
      notes: Type.Optional(
        Type.Array(NoteSchema, {
          description:
            "Ask the manager how much of each credit note is a discount on top of the right fee, and send that as `discounts`.",
        }),
      ),
      isUnchanged: Type.Optional(
        Type.Boolean({
          description:
            "The invoice is listed for its `notes`, and is not replaced unless their `discounts` change an amount.",
        }),
      ),
      recharges: Type.Array(ChargeSchema, {
        description:
          "The charges that replace the wrong invoice. A credit note is deducted only once `discounts` answers for it.",
      }),
      byHand: Type.Optional(
        Type.Array(
          Type.Object({
            id: Id,
            number: Type.String(),
            name: Type.String(),
            text: Type.String(),
            amount: Amount,
          }),
          {
            description:
              "Manually written invoices that may already be for the same days. Only invoices to payers who owe more after the correction are listed.",
          },
        ),
      ),
    }),
  ),
  left: Type.Integer({
    description:
      "The number of further wrong invoices that remain after these are corrected.",
  }),
  unpriced: Type.Optional(
    Type.Array(RefusalSchema, {
      description:
        "The runs that need a correction but whose prices can't be calculated, for example because a share is missing.",
    }),
  ),
};

export const RunStatusSchema = oneOf(
  "draft",
  "issuing",
  "issued",
  "crediting",
  "cancelled",
);
export const RunSchema = Type.Object({
  ...resource,
  planId: described(
    Id,
    "The id of the run's plan. Imported charges have no plan, so for them it is the run's own id.",
  ),
  imported: Type.Boolean(),
  buildingId: Id,
  period: Type.String(),
  status: RunStatusSchema,
  drafts: Type.Integer({ description: "The number of invoices not yet issued." }),
  issued: Type.Integer({ description: "The number of issued invoices." }),
  credited: Type.Integer({
    description: "How many of the issued invoices are fully credited.",
  }),
  draftTotal: described(
    Amount,
    "The sum of the drafts, in minor units and including tax.",
  ),
  issuedTotal: described(
    Amount,
    "The sum of the issued invoices, less their credit notes, including tax.",
  ),
  open: Type.Array(OpenUnitSchema),
});
