/** Schema parts that providers, listings, quotes and jobs share. */

import Type from "typebox";
import { closed, described, Id, nullable, oneOf, Time } from "#shared/fields";

export const categories = [
  "plumbing",
  "electrical",
  "heating",
  "appliance",
  "structural",
  "painting",
  "cleaning",
  "security",
  "gardening",
  "moving",
  "care",
  "lessons",
  "other",
] as const;
export const CategorySchema = oneOf(...categories);

/** The largest amount that a single payment can have, in minor units such as cents. */
export const MAX_AMOUNT = 99_999_999;
export const Price = Type.Integer({
  minimum: 1,
  maximum: MAX_AMOUNT,
  description: "The price in minor units, such as cents, including tax.",
});
export const Amount = Type.Integer({
  description: "The amount in minor units, such as cents, including tax.",
});
export const CurrencyParam = Type.String({
  minLength: 3,
  maxLength: 3,
  format: "currency",
  examples: ["EUR"],
  description: "Currency for payments (ISO 4217).",
});
export const BasisPoints = (maximum: number, description: string) =>
  Type.Integer({ minimum: 0, maximum, description });

export const Version = Type.Integer({
  description: "Version of the object after the change.",
});
export const Actor = Type.String({
  description:
    "Who made the change: a user's id, or `system:marketplace` for an automatic change.",
});
/** A user's id, or null if that user has deleted their account. */
export const UserIdOrNull = nullable(Id);

export const RefundTierSchema = Type.Object(
  {
    hoursBefore: Type.Integer({
      minimum: 0,
      maximum: 2_160,
      description:
        "The tier applies if the customer cancels at least this many hours before the work begins.",
    }),
    refundPercent: Type.Integer({ minimum: 0, maximum: 100 }),
  },
  closed,
);
export const PolicySchema = Type.Array(RefundTierSchema, {
  maxItems: 10,
  description:
    "The cancellation policy, which says how much is refunded if the customer cancels. Of the tiers whose `hoursBefore` the cancellation meets, the tier with the most hours applies.",
});

export const RatingSchema = Type.Object({
  count: Type.Integer({ description: "Number of published reviews by customers." }),
  average: nullable(
    Type.Number({
      description:
        "The average number of stars, from 1 to 5 with one decimal. It is null if there are no reviews.",
    }),
  ),
});

export const timeSpanFields = { from: Time, to: Time };

const FOR_BUILDING_DESCRIPTION =
  "Whether the building is the customer, so that its managers act for it. `customerId` is then the person who placed or accepted the order.";
export const ForBuilding = Type.Optional(
  Type.Boolean({ description: FOR_BUILDING_DESCRIPTION }),
);

/**
 * The response fields that quotes and jobs share: whether a building is the customer, which side the caller is on, and
 * who did what.
 */
export const orderFields = {
  forBuilding: Type.Boolean({ description: FOR_BUILDING_DESCRIPTION }),
  side: nullable(
    described(
      oneOf("customer", "provider"),
      "Whether the caller acts as the customer or as the provider. It is null if the caller is neither.",
    ),
  ),
  history: Type.Optional(
    Type.Array(
      Type.Object({
        at: Time,
        step: Type.String({
          description:
            "What happened: the new status of the quote or its job, or `move_proposed` or `moved` for a change of time.",
        }),
        actorId: nullable(
          described(
            Id,
            "The user who took the step. It is null for an automatic step, or if the user has deleted their account.",
          ),
        ),
        actorName: Type.String({
          description:
            "The name of the user who took the step, or `System` for an automatic step.",
        }),
      }),
      {
        description:
          "Who did what, oldest first. It is returned only when a single quote or job of a building is read, and only to those who act as its customer.",
      },
    ),
  ),
};
