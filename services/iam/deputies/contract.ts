/** Declares the actions and events for deputies, who stand in for a manager during a holiday or an illness. */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action, event } from "#shared/contract";
import {
  byId,
  creation,
  described,
  Id,
  nullable,
  oneOf,
  resource,
  Time,
} from "#shared/fields";

const termFields = {
  userId: Id,
  namedById: nullable(Id),
  buildingIds: Type.Array(Id),
  from: Time,
  to: Time,
};
export const DeputySchema = Type.Object({
  ...resource,
  ...termFields,
  displayName: Type.String(),
  status: oneOf("planned", "active"),
});

const deputyEventFields = {
  deputyId: Id,
  ...termFields,
  actorId: Type.String(),
  version: Type.Integer(),
};
export const deputyEvents = {
  "deputy.created": event(deputyEventFields),
  "deputy.updated": event(deputyEventFields),
  // The deputy's term has expired or was ended early. The loss of the manager role is published separately, as
  // `user.role_changed`.
  "deputy.ended": event(deputyEventFields),
  // An upgrade has found a deputy who may have been removed from the building. If that is certain, the term has ended.
  "deputy.questioned": event({ userId: Id, buildingId: Id, hasEnded: Type.Boolean() }),
};

export const deputyActions = {
  nameDeputy: action({
    summary:
      "Appoint somebody who lives or works in one of the caller's buildings as deputy manager, for up to 100 days. They have the manager's permissions and notifications during that time",
    access: "manager",
    params: {
      userId: Id,
      buildingIds: Type.Array(Id, { minItems: 1, maxItems: 100, uniqueItems: true }),
      from: Type.Optional(
        described(Time, "The start of the deputy's term. The default is now."),
      ),
      to: Time,
    },
    result: DeputySchema,
    rest: creation("/deputies", "/deputies/{id}"),
  }),
  listDeputies: action({
    summary:
      "List current and planned deputies in the buildings that the caller manages, and the caller's own times as deputy",
    access: "user",
    params: pagingParams,
    result: pageOf(DeputySchema),
    rest: { method: "GET", path: "/deputies" },
  }),
  getDeputy: action({
    summary: "Show a deputy",
    access: "user",
    params: byId,
    result: DeputySchema,
    rest: { method: "GET", path: "/deputies/{id}" },
  }),
  updateDeputy: action({
    summary: "Change the end of a deputy's time",
    access: "manager",
    params: { id: Id, to: Time },
    result: DeputySchema,
    rest: { method: "PATCH", path: "/deputies/{id}" },
  }),
  endDeputy: action({
    summary:
      "End a deputy's time now, or cancel it before it begins. Allowed for managers of the buildings and the deputy",
    access: "user",
    worksWhenRetired: true,
    params: byId,
    rest: { method: "DELETE", path: "/deputies/{id}", status: 204 },
  }),
};
