/** The actions for teams. A team is a group of staff who are responsible for some categories of a building's tickets. */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action } from "#shared/contract";
import { byId, creation, Id } from "#shared/fields";
import { TeamSchema, teamParams } from "./schemas.ts";

const { name, ...otherParams } = teamParams;
const optionalTeamParams = Type.Partial(Type.Object(teamParams)).properties;

export const teamActions = {
  createTeam: action({
    summary:
      "Create a team from the building's staff. It is notified of new tickets in its categories, and can be assigned to them",
    access: "manager",
    params: { id: Id, name, ...Type.Partial(Type.Object(otherParams)).properties },
    result: TeamSchema,
    rest: creation("/buildings/{id}/teams", "/buildings/{buildingId}/teams"),
  }),
  listTeams: action({
    summary: "List the teams of a building",
    access: "staff",
    params: { id: Id, ...pagingParams },
    result: pageOf(TeamSchema),
    rest: { method: "GET", path: "/buildings/{id}/teams" },
  }),
  updateTeam: action({
    summary: "Change a team; its tickets remain assigned",
    access: "manager",
    params: { id: Id, ...optionalTeamParams },
    result: TeamSchema,
    rest: { method: "PATCH", path: "/teams/{id}" },
  }),
  deleteTeam: action({
    summary: "Delete a team; people keep their tickets",
    access: "manager",
    params: byId,
    rest: { method: "DELETE", path: "/teams/{id}", status: 204 },
  }),
};
