/** Schemas for the reviews that a customer and a provider write about each other after a job. */
import Type from "typebox";
import { described, Id, nullable, oneOf, resource, Time, text } from "#shared/fields";
import { UserIdOrNull } from "../schemas.ts";

export const SideSchema = oneOf("customer", "provider");
export const ReviewStatusSchema = oneOf("waiting", "shown", "hidden");

export const reviewFields = {
  stars: Type.Integer({ minimum: 1, maximum: 5 }),
  text: Type.Optional(text(2_000)),
};

export const ReviewSchema = Type.Object({
  ...resource,
  jobId: Id,
  providerId: Id,
  side: described(SideSchema, "Whether the customer or the provider wrote the review."),
  authorId: UserIdOrNull,
  stars: Type.Integer(),
  text: nullable(Type.String()),
  status: described(
    ReviewStatusSchema,
    "While a review is `waiting`, only its author can see it. It becomes `shown` when both sides have written their reviews, or a week after the job's completion. `hidden` means that AI moderation has hidden it.",
  ),
  shownAt: nullable(Time),
});
