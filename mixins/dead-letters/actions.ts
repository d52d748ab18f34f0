/** The actions `{service}.deadLetters.<verb>`, with which operators reach the letters of a service. */
import type { ActionSchema } from "moleculer";
import Type from "typebox";
import {
  type Actions,
  checkedAction,
  requireOperator,
} from "../contracts/schema/checked-action.ts";
import { closed } from "../contracts/schema/fields.ts";
import { namesOf } from "../util/values/tables.ts";
import { type DeadLetterAction, deadLetterSchemas } from "./action-schemas.ts";
import { DeadLetterOperations } from "./operations.ts";

const answerTo = (name: DeadLetterAction): ActionSchema =>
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
  namesOf(deadLetterSchemas).map((name) => [`deadLetters.${name}`, answerTo(name)]),
);
