/** A team has no database here, so `ops` keeps the dead letters of all teams in its own. */
import type { ActionSchema } from "moleculer";
import Type from "typebox";
import type { Backbone } from "#backbone";
import { typedKeys } from "#backbone/basics";
import { closed, createRegistry, type Registry } from "#backbone/contracts";
import { type DeadLetterAction, DeadLetterOperations } from "#backbone/operations";
import { type Actions, checkedAction, requireOperator } from "#backbone/support";
import { deadLetterSchemas } from "#shared/operations/dead-letters";

/** The backbone with which the archiver and the operations work for a team. */
export const forTeams = (backbone: Backbone): Backbone => ({
  ...backbone,
  registry: withForeignEvents(backbone.registry),
  database: () => backbone.database("ops"),
  store: (_team, cause) => backbone.store("ops" as never, cause),
});

const WITHOUT_CONTRACTS = createRegistry(undefined);

/** Teams also send events to each other. Only they know these contracts, so every such payload passes. */
const withForeignEvents = (registry: Registry): Registry => ({
  ...registry,
  event: (type) => registry.event(type) ?? WITHOUT_CONTRACTS.event(type),
});

const answerTo = (name: DeadLetterAction): ActionSchema =>
  checkedAction(
    Type.Object({ ...deadLetterSchemas[name].params, team: Type.String() }, closed),
    ({ self, params: { team, ...params }, ctx }) => {
      const operations = new DeadLetterOperations(forTeams(self.broker.backbone), team, {
        actorId: requireOperator(ctx, "Steps on dead letters require an actor."),
        correlationId: ctx.meta.correlationId ?? ctx.requestID ?? ctx.id,
        expectedVersion: ctx.meta.ifMatch,
      });
      return operations[name](params as never);
    },
  );

/** `ops.teamLetters.<verb>` do for a team what `{service}.deadLetters.<verb>` do for a service. */
export const teamLetterActions: Actions = Object.fromEntries(
  typedKeys(deadLetterSchemas).map((name) => [`teamLetters.${name}`, answerTo(name)]),
);
