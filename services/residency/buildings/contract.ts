/** Declares the actions for buildings and their units (flats). */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { BusinessHoursSchema } from "#shared/business-time";
import { action } from "#shared/contract";
import { allowStoredValue } from "#shared/domain/or-stored";
import { byId, creation, described, Id, nullable, TimeZone } from "#shared/fields";
import {
  Address,
  BuildingSchema,
  Floor,
  feeDay,
  Name,
  NameQuery,
  newcomerParams,
  Share,
  Staircase,
  UnitSchema,
} from "../schemas.ts";

const RetiredFilter = Type.Optional(
  Type.Boolean({
    description:
      "If true, only retired entries are listed. By default, only active entries are listed.",
  }),
);

const FirstDay = feeDay(
  "The first day for which the unit is charged fees. Without it, the unit is charged for past days only if the building has not issued any fees yet.",
);

export const buildingActions = {
  createBuilding: action({
    summary: "Create a building",
    access: "admin",
    params: {
      name: Name,
      address: Address,
      timeZone: TimeZone,
      businessHours: Type.Optional(BusinessHoursSchema),
      managerId: Type.Optional(Id),
      ...newcomerParams,
    },
    result: BuildingSchema,
    rest: creation("/buildings", "/buildings/{id}"),
  }),
  listBuildings: action({
    summary:
      "List the buildings in which the caller lives or works, or which they administer",
    access: "user",
    params: { retired: RetiredFilter, ...pagingParams },
    result: pageOf(BuildingSchema),
    rest: { method: "GET", path: "/buildings" },
  }),
  findBuildings: action({
    summary:
      "Find a building to move into, by words of its name and address. Returns up to 20, without their residents and units",
    access: "user",
    params: {
      q: Type.Optional(Type.String({ minLength: 3, maxLength: 100 })),
      ids: Type.Optional(
        Type.Array(Id, {
          maxItems: 20,
          description:
            "The ids of buildings from an earlier search, to fetch them again. Send them instead of `q`.",
        }),
      ),
    },
    result: Type.Object({
      items: Type.Array(
        Type.Object({
          id: Id,
          name: Type.String(),
          address: Type.String(),
          contact: nullable(Type.String()),
        }),
      ),
    }),
    rest: { method: "GET", path: "/buildings/search", perMinute: 20 },
  }),
  getBuilding: action({
    summary: "Show a building",
    access: "user",
    params: byId,
    result: BuildingSchema,
    rest: { method: "GET", path: "/buildings/{id}" },
  }),
  updateBuilding: action({
    summary: "Change a building",
    access: "manager",
    worksWhenRetired: ({ id: _, managerId, ...others }) =>
      managerId !== undefined && Object.keys(others).length === 0,
    params: {
      id: Id,
      name: Type.Optional(allowStoredValue(Name)),
      address: Type.Optional(allowStoredValue(Address)),
      businessHours: Type.Optional(BusinessHoursSchema),
      ...newcomerParams,
      managerId: Type.Optional(
        described(
          Id,
          "The user id of the building's new manager, which only administrators can set. That user gets the manager role, and the previous manager loses it.",
        ),
      ),
    },
    result: BuildingSchema,
    rest: { method: "PATCH", path: "/buildings/{id}" },
  }),
  createUnit: action({
    summary:
      "Add a unit. Its name must be unique in the building, regardless of case, spaces and hyphens",
    access: "manager",
    params: {
      id: Id,
      name: Name,
      floor: Type.Optional(Floor),
      share: Type.Optional(Share),
      staircase: Type.Optional(Staircase),
      firstDay: Type.Optional(FirstDay),
    },
    result: UnitSchema,
    rest: creation("/buildings/{id}/units", "/units/{id}"),
  }),
  updateUnit: action({
    summary: "Change a unit",
    access: "manager",
    params: {
      id: Id,
      name: Type.Optional(Name),
      floor: Type.Optional(nullable(Floor)),
      share: Type.Optional(nullable(Share)),
      shareFrom: Type.Optional(
        feeDay(
          "The first day on which the new share applies. By default, it applies from the first fee period that has neither ended nor been issued.",
        ),
      ),
      staircase: Type.Optional(nullable(Staircase)),
      firstDay: Type.Optional(nullable(FirstDay)),
    },
    result: UnitSchema,
    rest: { method: "PATCH", path: "/units/{id}" },
  }),
  listUnits: action({
    summary: "List the units of a building",
    access: "staff",
    params: { id: Id, q: NameQuery, retired: RetiredFilter, ...pagingParams },
    result: pageOf(UnitSchema),
    rest: { method: "GET", path: "/buildings/{id}/units" },
  }),
};
