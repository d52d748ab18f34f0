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
      "Shown as the seller on invoices, beside the name. Visible to the provider and to the managers who decide.",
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
    description: "Buildings in which they want to work. The managers decide.",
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
  buildingIds: Type.Array(Id, { description: "Buildings in which they want to work." }),
  admittedIds: Type.Array(Id, {
    description: "Those of the buildings that have admitted them.",
  }),
  status: ProviderStatusSchema,
  reason: nullable(
    Type.String({
      description:
        "Reason given for the last change of status. Managers see only that of their buildings.",
    }),
  ),
  objections: Type.Array(ObjectionSchema, {
    description:
      "Buildings that have suspended or rejected them. The provider and administrators see all, managers those of their buildings.",
  }),
  email: nullable(
    Type.String({
      description:
        "Visible to the provider and the managers who decide. Customers see it once a job is booked.",
    }),
  ),
  phone: nullable(Type.String()),
  business: nullable(BusinessSchema),
  rating: RatingSchema,
});
