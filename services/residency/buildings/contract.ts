/** Declares the actions for buildings and their units (flats). */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { BusinessHoursSchema } from "#shared/business-time";
import { action } from "#shared/contract";
import { orStored } from "#shared/domain/or-stored";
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
    description: "true: only retired ones. Default: only active ones.",
  }),
);

const FirstDay = feeDay(
  "The first day for which it is charged. Default: any day if the building has not issued fees yet, and else no past day.",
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
          description: "Instead of `q`: buildings that were found before.",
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
    summary: "One building",
    access: "user",
    params: byId,
    result: BuildingSchema,
    rest: { method: "GET", path: "/buildings/{id}" },
  }),
  updateBuilding: action({
    summary: "Change a building",
    access: "manager",
    params: {
      id: Id,
      name: Type.Optional(orStored(Name)),
      address: Type.Optional(orStored(Address)),
      businessHours: Type.Optional(BusinessHoursSchema),
      ...newcomerParams,
      managerId: Type.Optional(
        described(
          Id,
          "For administrators. Grants the role, and revokes that of the previous manager.",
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
          "The first day of the share. Default: the first period that has neither ended nor been issued.",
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
