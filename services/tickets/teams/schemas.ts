import Type, { type Static } from "typebox";
import {
  described,
  Id,
  line,
  nullable,
  PersonName,
  resource,
  Time,
} from "#shared/fields";
import { CategorySchema } from "../schemas.ts";

const awayUntil = nullable(
  described(
    Time,
    "Until then the member is not assigned to new tickets or notified of them.",
  ),
);
const MemberParamsSchema = Type.Object(
  { userId: Id, awayUntil: Type.Optional(awayUntil) },
  { additionalProperties: false },
);
export type MemberParams = Static<typeof MemberParamsSchema>;

export const teamParams = {
  name: line(80),
  categories: Type.Array(CategorySchema, {
    maxItems: 10,
    uniqueItems: true,
    description:
      "Categories for which the team is responsible. Each category belongs to one team per building.",
  }),
  members: Type.Array(MemberParamsSchema, {
    maxItems: 50,
    description: "Members of the building's staff.",
  }),
  assigns: Type.Boolean({
    description:
      "If true, new tickets are assigned to the members in turn. If false, the members assign tickets to themselves.",
  }),
};

export const TeamSchema = Type.Object({
  ...resource,
  buildingId: Id,
  name: Type.String(),
  categories: Type.Array(CategorySchema),
  members: Type.Array(
    Type.Object({ userId: Id, name: PersonName, awayUntil: nullable(Time) }),
  ),
  assigns: Type.Boolean(),
});
