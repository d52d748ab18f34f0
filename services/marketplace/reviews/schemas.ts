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
  side: described(SideSchema, "The side that wrote it."),
  authorId: UserIdOrNull,
  stars: Type.Integer(),
  text: nullable(Type.String()),
  status: described(
    ReviewStatusSchema,
    "waiting: only its author can see it until both sides have written theirs, or a week has passed.",
  ),
  shownAt: nullable(Time),
});
