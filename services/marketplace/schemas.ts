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
  description: "Minor units, including tax.",
});
export const Amount = Type.Integer({ description: "Minor units, including tax." });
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
  description: "A user's id, or `system:marketplace`.",
});
/** A user's id, or null if that user has deleted their account. */
export const UserIdOrNull = nullable(Id);

export const RefundTierSchema = Type.Object(
  {
    hoursBefore: Type.Integer({
      minimum: 0,
      maximum: 2_160,
      description:
        "The cancellation is at least this many hours before the start of the work.",
    }),
    refundPercent: Type.Integer({ minimum: 0, maximum: 100 }),
  },
  closed,
);
export const PolicySchema = Type.Array(RefundTierSchema, {
  maxItems: 10,
  description:
    "The refund when the customer cancels: the tier with the longest notice that the cancellation still meets.",
});

export const RatingSchema = Type.Object({
  count: Type.Integer({ description: "Number of published reviews by customers." }),
  average: nullable(
    Type.Number({ description: "1 to 5 with one decimal. null: there are no reviews." }),
  ),
});

export const timeSpanFields = { from: Time, to: Time };

const FOR_BUILDING_DESCRIPTION =
  "The building is the customer, and its managers act for it. `customerId` is who placed or accepted the order.";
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
      "For whom the caller acts. null: for neither.",
    ),
  ),
  history: Type.Optional(
    Type.Array(
      Type.Object({
        at: Time,
        step: Type.String({
          description:
            "The new status of the quote or its job, `move_proposed` or `moved`.",
        }),
        actorId: nullable(described(Id, "null: the system, or somebody who has left.")),
        actorName: Type.String({ description: "`System` if no person took the step." }),
      }),
      {
        description:
          "Who did what, oldest first. Only in the single quote or job of a building, and not for the provider.",
      },
    ),
  ),
};
