/**
 * Sample contracts for the type tests. They are excluded from the product's compilation, so that their events and
 * actions don't enter its type registries.
 */
import Type from "typebox";
import {
  type ActionsOf,
  action,
  defineContract,
  type EventsOf,
  event,
} from "#shared/contract";

export const probe = defineContract({
  service: "probe",
  summary: "Owns probe.made.",
  events: {
    "probe.made": event({
      probeId: Type.String(),
      size: Type.Integer(),
      note: Type.Optional(Type.String()),
    }),
  },
  consumes: [],
  actions: {
    make: action({
      summary: "Makes one",
      access: "user",
      params: { size: Type.Integer() },
      result: Type.Object({ id: Type.String() }),
    }),
  },
});

export const rival = defineContract({
  service: "rival",
  summary: "Owns rival.made.",
  events: { "rival.made": event({ rivalId: Type.String() }) },
  consumes: ["probe.made"],
  actions: {},
});

/** A contract with a typo in the name of the event that it consumes. */
export const contractWithTypo = defineContract({
  service: "forgetful",
  summary: "Consumes what nobody publishes.",
  events: {},
  consumes: ["probe.mad"],
  actions: {},
});

declare module "#shared/contract" {
  interface EventTypes extends EventsOf<typeof probe>, EventsOf<typeof rival> {}
  interface ActionTypes extends ActionsOf<typeof probe> {}
}
