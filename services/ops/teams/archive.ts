/**
 * Other teams' applications can consume the product's events, but have no database in this installation. So `ops`
 * stores the dead letters of all teams in its own database.
 */
import type { ActionSchema } from "moleculer";
import Type from "typebox";
import type { Backbone } from "#backbone";
import { typedKeys } from "#backbone/basics";
import { closed, createRegistry, type Registry } from "#backbone/contracts";
import { type DeadLetterAction, DeadLetterOperations } from "#backbone/operations";
import { type Actions, checkedAction, requireOperator } from "#backbone/support";
import { deadLetterSchemas } from "#shared/operations/dead-letters";

/**
 * Returns a variant of the backbone (the event library's runtime) for working on a team's dead letters. It stores
 * everything in the database of `ops`, and accepts unknown event types.
 */
export const createTeamBackbone = (backbone: Backbone): Backbone => ({
  ...backbone,
  registry: allowUnknownEvents(backbone.registry),
  database: () => backbone.database("ops"),
  store: (_team, cause) => backbone.store("ops" as never, cause),
});

const PERMISSIVE_REGISTRY = createRegistry(undefined);

/**
 * Returns a registry that accepts any payload for an unknown event type. Teams also send events to each other, and the
 * product does not know the schemas of those events.
 */
const allowUnknownEvents = (registry: Registry): Registry => ({
  ...registry,
  event: (type) => registry.event(type) ?? PERMISSIVE_REGISTRY.event(type),
});

const createTeamAction = (name: DeadLetterAction): ActionSchema =>
  checkedAction(
    Type.Object({ ...deadLetterSchemas[name].params, team: Type.String() }, closed),
    ({ self, params: { team, ...params }, ctx }) => {
      const operations = new DeadLetterOperations(
        createTeamBackbone(self.broker.backbone),
        team,
        {
          actorId: requireOperator(ctx, "Steps on dead letters require an actor."),
          correlationId: ctx.meta.correlationId ?? ctx.requestID ?? ctx.id,
          expectedVersion: ctx.meta.ifMatch,
        },
      );
      return operations[name](params as never);
    },
  );

/**
 * The actions `ops.teamLetters.<verb>`, such as `list` and `replay`. They work on the dead letters of an external
 * team's application, as the actions `{service}.deadLetters.<verb>` do for one of the product's own services.
 */
export const teamDeadLetterActions: Actions = Object.fromEntries(
  typedKeys(deadLetterSchemas).map((name) => [
    `teamLetters.${name}`,
    createTeamAction(name),
  ]),
);
