/** Declares the preview that every way of leaving a building shares. */
import Type from "typebox";
import { HoldingKindSchema, heldItemFields } from "#shared/access/holdings-contract";
import { action } from "#shared/contract";
import { described, Id, oneOf } from "#shared/fields";
import { PersonSchema } from "../residencies/contract.ts";
import { Preview } from "../retirement/contract.ts";
import { LastDay } from "../schemas.ts";

export const MAX_LISTED_ITEMS = 20;

export const AnsweredFor = Type.Optional(
  Type.Array(Id, {
    maxItems: 100,
    description:
      "The residency ids or contact ids of the household's members about whom a manager has decided. The others stay, and the managers are asked about them afterwards.",
  }),
);

const Groups = Type.Array(
  Type.Object({
    kind: HoldingKindSchema,
    count: Type.Integer(),
    items: Type.Array(Type.Object(heldItemFields), {
      description: `The first ${MAX_LISTED_ITEMS}. \`at\` is the time of a booking, a visit or an announcement, or the end of a term.`,
    }),
  }),
);

export const leavingActions = {
  previewLeaving: action({
    summary:
      "Show what ends, what stays and what a manager must decide if somebody leaves. Residents can preview only their own move-out",
    access: "user",
    params: {
      way: oneOf(
        "move_out",
        "revocation",
        "dismissal",
        "term_end",
        "unit_retirement",
        "building_retirement",
      ),
      id: described(
        Id,
        "The residency or contact that moves out or is revoked, the user who is dismissed, the deputy's term, the unit, or the building.",
      ),
      on: Type.Optional(described(LastDay, "The last day of a move-out, or of a unit.")),
      buildingId: Type.Optional(
        described(
          Id,
          "The building of a dismissal. Administrators may omit it, to mean all.",
        ),
      ),
      role: Type.Optional(
        described(
          oneOf("admin", "observer", "manager", "staff", "provider"),
          "The role that a dismissal takes. By default, it takes `staff` and `provider` in one building, or `staff` and `manager` in all.",
        ),
      ),
    },
    result: Type.Object({
      ends: Groups,
      stays: Groups,
      decide: Type.Object({
        household: Type.Array(PersonSchema, {
          description:
            "The people who may leave too. They stay unless a manager ends their stay.",
        }),
        terms: Type.Array(Type.Object(heldItemFields), {
          description:
            "The terms as deputy that outlast a move-out, unless a manager ends them.",
        }),
      }),
      retirement: Type.Optional(
        described(
          Preview,
          "For a retirement, the numbers that confirm it, and the open tickets.",
        ),
      ),
      missing: Type.Array(Type.String(), {
        description:
          "The services that are unavailable, so that their part is missing here. They end it when they are back.",
      }),
    }),
    rest: { method: "GET", path: "/leaving-preview" },
  }),
};
