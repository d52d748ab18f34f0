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
import { BASIS_POINTS, MAX_AMOUNT } from "../basics/money.ts";
import { Amount, Day } from "../basics/schemas.ts";
import { TaxCategorySchema, TaxRate, taxCategory } from "../invoices/schemas.ts";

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
    minimum: 1,
    maximum: MAX_AMOUNT,
    description: "The amount per period in minor units, tax included.",
  }),
  taxRate: Type.Optional(TaxRate),
  taxCategory: Type.Optional(taxCategory),
  interval: Interval,
  dueDay: Type.Optional(
    Type.Integer({
      minimum: 1,
      maximum: 28,
      description: "Day of the first month of a period on which it is due.",
    }),
  ),
  from: Day,
  to: Type.Optional(nullable(Day)),
  payer: Type.Optional(described(PayerKind, "Who is asked to pay. Default: the owner.")),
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
      "The first period of the new amount; earlier periods keep theirs. Without it, the newest amount is corrected.",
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
        description: "Minor units per period. null: the plan's amount again.",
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
    "The newest amount, in minor units. It holds after all `earlierRates`.",
  ),
  unitAmounts: Type.Optional(
    Type.Array(Type.Object({ unitId: Id, from: Day, amount: nullable(Amount) }), {
      description:
        "What single units pay instead, oldest first. null: the plan's amount again.",
    }),
  ),
  earlierRates: Type.Array(Type.Object({ until: Day, amount: Amount }), {
    description: "The amounts of earlier periods with their last days, oldest first.",
  }),
  taxRate: Type.Integer({ description: "Basis points." }),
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
  "Send it back with a corrected name. Without it, another name is another payer.",
);
const HolderRelation = described(
  PayerKind,
  "Whose fees they pay. Default: what the unit's records or invoices know them as, or else the owner's, and the tenant's if it has none.",
);
const holderFields = {
  id: HolderId,
  isSamePerson: Type.Boolean({
    description:
      "What another name for this `id` means. true: a correction. false: a sale or a move. Default: a sale, with a warning, if the first day moves past days that were charged.",
  }),
  relation: HolderRelation,
  payerId: nullable(described(Id, "The payer's account; null: somebody without one.")),
  name: nullable(line(200)),
  address: nullable(PostalAddress),
  email: nullable(
    described(Email, "Where the invoices of somebody without an account go."),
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
    "The unit's share of the house, in basis points: 250 is 2.5 %. All units together have to be 100 %.",
});
const Area = Type.Integer({
  minimum: 1,
  maximum: 100_000_000,
  description: "In hundredths of a square metre: 7250 is 72.5 m².",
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
            "Who pays, and for which days. null: whoever is verified as owner or tenant.",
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
  charges: Type.Array(ChargeSchema, { description: "Everything that is owed." }),
  missing: Type.Array(ChargeSchema, {
    description:
      "What no invoice or up-to-date draft covers yet. A run drafts exactly these.",
  }),
  runId: nullable(described(Id, "The period's run, if there is one.")),
  outdated: Type.Integer({
    description:
      "The number of drafts that differ from `charges`. The run can't be issued until it is drafted again.",
  }),
  mispriced: Type.Integer({
    description:
      "The number of issued invoices with another amount than the plan has for their days.",
  }),
  wrong: Type.Integer({
    description:
      "The number of invoices and drafts with days that are not their payer's; see `/buildings/{id}/fee-corrections`.",
  }),
  open: Type.Array(OpenUnitSchema),
});

const noteFields = {
  id: Id,
  number: Type.String(),
  text: Type.String(),
  amount: Amount,
  isMistake: Type.Boolean(),
};

export const correctionFields = {
  corrections: Type.Array(
    Type.Object({
      runId: Id,
      invoiceId: Id,
      number: nullable(Type.String({ description: "null: a draft." })),
      charged: ChargeSchema,
      credited: described(Amount, "What of it has a credit note already."),
      setOff: Type.Optional(
        described(
          Amount,
          "How much of the credit notes is used up, because it was for days that the payer does not owe.",
        ),
      ),
      removedDays: Type.Optional(
        Type.Array(Type.Pick(ChargeSchema, ["from", "to"]), {
          description: "With `creditNotes`: the days that the payer does not owe.",
        }),
      ),
      notes: Type.Optional(
        Type.Array(Type.Object(noteFields), {
          description:
            "Ask the manager how much of each credit note is a discount on top of the right fee, and send that as `discounts`.",
        }),
      ),
      creditNotes: Type.Optional(
        Type.Array(
          Type.Object({
            ...noteFields,
            isUsed: Type.Boolean({
              description: "It counts as being for `removedDays`.",
            }),
          }),
          {
            deprecated: true,
            description:
              "Use `notes` instead. These are the credit notes for `usedNoteIds` and `keptNoteIds`, which say whether each was for `removedDays`.",
          },
        ),
      ),
      recharges: Type.Array(ChargeSchema, { description: "What replaces it." }),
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
              "Invoices that were written by hand to those whom it charges more, and that may be for the same days.",
          },
        ),
      ),
    }),
  ),
  left: Type.Integer({ description: "How many more follow when these are corrected." }),
  unpriced: Type.Optional(
    Type.Array(RefusalSchema, {
      description:
        "The runs that need a correction but can't be priced, as when a share is missing.",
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
  planId: described(Id, "For imported charges, which have no plan: the run's own id."),
  imported: Type.Boolean(),
  buildingId: Id,
  period: Type.String(),
  status: RunStatusSchema,
  drafts: Type.Integer({ description: "The number of invoices not yet issued." }),
  issued: Type.Integer({ description: "The number of issued invoices." }),
  credited: Type.Integer({
    description: "How many of the issued invoices are fully credited.",
  }),
  draftTotal: described(Amount, "The sum of the drafts, in minor units."),
  issuedTotal: described(
    Amount,
    "The sum of the issued invoices, less their credit notes.",
  ),
  open: Type.Array(OpenUnitSchema),
});
