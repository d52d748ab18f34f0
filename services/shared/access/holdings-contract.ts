/** Declares the action with which each service tells the preview of a leaving what people hold there. */
import Type, { type Static } from "typebox";
import { action } from "#shared/contract";
import { Id, oneOf, Time } from "#shared/fields";

export const HoldingKindSchema = oneOf(
  "role",
  "term",
  "named_deputy",
  "ticket",
  "team",
  "booking",
  "waiting",
  "order",
  "announcement",
  "code",
  "invitation",
  "api_key",
  "webhook",
);
export type HoldingKind = Static<typeof HoldingKindSchema>;

/** What a person needs in a building to keep something: one of the rights in `RIGHTS`, or a `home` there. */
const NeedSchema = oneOf("home", "visit", "community", "desk", "manage");
export type Need = Static<typeof NeedSchema>;

export const heldItemFields = {
  id: Id,
  buildingId: Id,
  title: Type.Optional(Type.String()),
  at: Type.Optional(Time),
};

export const listHoldingsAction = action({
  summary: "List what these people hold at the time `at`, and what they need to keep it",
  access: "internal",
  params: { userIds: Type.Array(Id), at: Time },
  result: Type.Object({
    items: Type.Array(
      Type.Object({
        ...heldItemFields,
        kind: HoldingKindSchema,
        need: NeedSchema,
        userId: Id,
      }),
    ),
  }),
});
