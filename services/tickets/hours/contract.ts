import Type from "typebox";
import { action } from "#shared/contract";
import { byId, Id } from "#shared/fields";
import { ServiceSchema, serviceParams } from "./schemas.ts";

export const serviceActions = {
  getService: action({
    summary: "Show a building's service hours, targets and escalation",
    access: "staff",
    params: byId,
    result: ServiceSchema,
    rest: { method: "GET", path: "/buildings/{id}/service" },
  }),
  updateService: action({
    summary:
      "Change a building's service hours, holidays, targets or escalation; open tickets are adjusted",
    access: "manager",
    params: { id: Id, ...Type.Partial(Type.Object(serviceParams)).properties },
    result: ServiceSchema,
    rest: { method: "PATCH", path: "/buildings/{id}/service" },
  }),
};
