/** Defines the actions `{service}.deadLetters.*`, with which operators inspect and change a service's dead letters. */
import type { ActionSchema } from "moleculer";
import Type from "typebox";
import {
  type Actions,
  checkedAction,
  requireOperator,
} from "../base/contracts/schema/checked-action.ts";
import { closed } from "../base/contracts/schema/fields.ts";
import { typedKeys } from "../base/util/values/records.ts";
import { type DeadLetterAction, deadLetterSchemas } from "./action-schemas.ts";
import { DeadLetterOperations } from "./operations.ts";

const createAction = (name: DeadLetterAction): ActionSchema =>
  checkedAction(
    Type.Object(deadLetterSchemas[name].params, closed),
    ({ self, service, params, ctx }) => {
      const operator = {
        actorId: requireOperator(ctx, "Steps on dead letters require an actor."),
        correlationId: ctx.meta.correlationId ?? ctx.requestID ?? ctx.id,
        expectedVersion: ctx.meta.ifMatch,
      };
      const operations = new DeadLetterOperations(
        self.broker.backbone,
        service,
        operator,
      );
      return operations[name](params as never);
    },
  );

export const deadLetterActions: Actions = Object.fromEntries(
  typedKeys(deadLetterSchemas).map((name) => [`deadLetters.${name}`, createAction(name)]),
);
