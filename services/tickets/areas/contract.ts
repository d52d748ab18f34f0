/**
 * The actions for a building's common areas, such as the lift. They let people report tickets for places that belong to
 * no unit.
 */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action } from "#shared/contract";
import { creation, Id } from "#shared/fields";
import { AreaName, AreaSchema } from "./schemas.ts";

export const areaActions = {
  createArea: action({
    summary:
      "Add a common area, such as a lift or a stairwell. Use its id as unitId to report a ticket",
    access: "manager",
    params: { id: Id, name: AreaName },
    result: AreaSchema,
    rest: creation(
      "/buildings/{id}/common-areas",
      "/buildings/{buildingId}/common-areas",
    ),
  }),
  listAreas: action({
    summary: "List the common areas of a building, for people who live or work there",
    access: "user",
    params: { id: Id, ...pagingParams },
    result: pageOf(AreaSchema),
    rest: { method: "GET", path: "/buildings/{id}/common-areas" },
  }),
  updateArea: action({
    summary: "Rename or retire a common area",
    access: "manager",
    params: {
      id: Id,
      name: Type.Optional(AreaName),
      retired: Type.Optional(Type.Boolean()),
    },
    result: AreaSchema,
    rest: { method: "PATCH", path: "/common-areas/{id}" },
  }),
};
