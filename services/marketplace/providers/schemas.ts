/** Schemas for providers, which are the firms and people that offer services in the marketplace. */
import Type from "typebox";
import {
  Country,
  closed,
  Email,
  Id,
  line,
  nullable,
  oneOf,
  patterned,
  resource,
  TaxId,
  text,
} from "#shared/fields";
import { CategorySchema, RatingSchema, UserIdOrNull } from "../schemas.ts";

export const ProviderStatusSchema = oneOf(
  "draft",
  "pending_review",
  "rejected",
  "verified",
  "suspended",
  "closed",
);

const Phone = patterned(
  "^\\+[1-9][0-9]{6,14}$",
  "must be an E.164 phone number, such as +4930901820",
  {
    examples: ["+4930901820"],
    description: "E.164 number that exists in its country's numbering plan.",
  },
);

const BusinessSchema = Type.Object(
  { address: line(300), country: Country, taxId: nullable(TaxId) },
  {
    ...closed,
    description:
      "The provider's business details, which are printed with the provider's name on invoices. Only the provider and the managers who decide about the provider see them.",
  },
);

/** The fields of a profile that the provider enters. */
export const profileFields = {
  name: line(120),
  description: text(2_000),
  categories: Type.Array(CategorySchema, {
    minItems: 1,
    maxItems: 13,
    uniqueItems: true,
  }),
  buildingIds: Type.Array(Id, {
    minItems: 1,
    maxItems: 50,
    uniqueItems: true,
    description:
      "Buildings in which the provider wants to work. The managers of each building decide whether to admit the provider.",
  }),
  email: nullable(Email),
  phone: nullable(Phone),
  business: nullable(BusinessSchema),
};

export const ObjectionSchema = Type.Object({
  buildingId: Id,
  status: oneOf("suspended", "rejected"),
  reason: Type.String(),
});

export const ProviderSchema = Type.Object({
  ...resource,
  userId: UserIdOrNull,
  name: Type.String(),
  description: Type.String(),
  categories: Type.Array(CategorySchema),
  buildingIds: Type.Array(Id, {
    description: "Buildings in which the provider wants to work.",
  }),
  admittedIds: Type.Array(Id, {
    description: "The buildings in `buildingIds` that have admitted the provider.",
  }),
  status: ProviderStatusSchema,
  reason: nullable(
    Type.String({
      description:
        "The reason given for the last change of status. A manager sees only a reason that was given for one of their own buildings.",
    }),
  ),
  objections: Type.Array(ObjectionSchema, {
    description:
      "The suspensions and rejections by single buildings. The provider and administrators see all of them, and a manager sees those of their own buildings.",
  }),
  email: nullable(
    Type.String({
      description:
        "The provider's e-mail address. Only the provider and the managers who decide about the provider see it here. A customer sees it in a booked job.",
    }),
  ),
  phone: nullable(Type.String()),
  business: nullable(BusinessSchema),
  rating: RatingSchema,
});
