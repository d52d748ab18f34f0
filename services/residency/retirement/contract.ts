/**
 * Declares the actions that retire and restore units and buildings. To retire one, the caller must confirm the counts
 * from a preview.
 */
import Type from "typebox";
import { action } from "#shared/contract";
import { byId, closed, command, Id } from "#shared/fields";
import { BuildingSchema, feeDay, UnitSchema } from "../schemas.ts";

const count = (description: string) => Type.Integer({ minimum: 0, description });
const Affected = Type.Object({
  residents: count("The number of residents whose residency will end."),
  claims: count("The number of pending requests to join that will be rejected."),
  codes: count("The number of codes that will be revoked."),
  contacts: count(
    "The number of people who will be removed from the contact list, apart from the residents.",
  ),
});
export const Preview = Type.Object({
  affected: Affected,
  openTickets: count(
    "The number of open tickets. They stay with the staff, although their reporters lose access.",
  ),
  openDangers: Type.Array(Type.Object({ id: Id, title: Type.String() }), {
    description:
      "The open tickets that report a danger, at most 100. An API key gets empty titles.",
  }),
});
const confirmationParams = {
  id: Id,
  affected: Type.Optional(
    Type.Object(Type.Partial(Affected).properties, {
      ...closed,
      description:
        "The numbers from the preview. Required if anybody or anything is affected.",
    }),
  ),
};

export const retirementActions = {
  previewUnitRetirement: action({
    summary: "Show who and what is affected if this unit is retired",
    access: "manager",
    params: byId,
    result: Preview,
    rest: { method: "GET", path: "/units/{id}/retirement-preview" },
  }),
  retireUnit: action({
    summary:
      "Retire a unit: all residents move out when its last day has ended, its history remains readable, and its name can be used again",
    access: "manager",
    params: {
      ...confirmationParams,
      lastDay: Type.Optional(
        feeDay(
          "The last day for which the unit is charged fees. By default, it is charged up to the end of the last fee period that has ended or has been issued.",
        ),
      ),
    },
    result: UnitSchema,
    rest: command("/units/{id}/retire"),
  }),
  restoreUnit: action({
    summary:
      "Restore a retired unit, either to undo a mistake or to use the unit again after a break",
    access: "manager",
    params: {
      id: Id,
      firstDay: Type.Optional(
        feeDay(
          "The day from which the unit is charged again after a break. If omitted, the retirement is undone as a mistake, and the unit's people are restored.",
        ),
      ),
    },
    result: UnitSchema,
    rest: command("/units/{id}/restore"),
  }),
  previewBuildingRetirement: action({
    summary: "Show who and what is affected if this building is retired",
    access: "manager",
    params: byId,
    result: Preview,
    rest: { method: "GET", path: "/buildings/{id}/retirement-preview" },
  }),
  retireBuilding: action({
    summary:
      "Retire a building: its residents move out, and its invitations and the roles of its staff and providers end. Its managers can still read its history, and finish its books",
    access: "manager",
    params: confirmationParams,
    result: BuildingSchema,
    rest: command("/buildings/{id}/retire"),
  }),
  restoreBuilding: action({
    summary: "Restore a retired building, without its residents, staff and providers",
    access: "admin",
    worksWhenRetired: true,
    params: byId,
    result: BuildingSchema,
    rest: command("/buildings/{id}/restore"),
  }),
};
