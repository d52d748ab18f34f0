/**
 * Defines the library's actions for operators. They validate their own parameters, so they work whichever validator the
 * Moleculer broker uses.
 */
import type { ActionSchema, Context, Service } from "moleculer";
import type { Static, TSchema } from "typebox";
import { UnauthenticatedError } from "../../util/errors/errors.ts";
import { getField } from "../../util/values/get-field.ts";
import { compileValidator, invalidInput } from "./schema.ts";

export type Actions = Record<string, ActionSchema>;

/** The argument that the function of a `checkedAction` receives. */
export interface ActionCall<P> {
  readonly self: Service;
  /** The service's name as it appears in the names of its queues and its database. */
  readonly service: string;
  readonly params: P;
  readonly ctx: Context<unknown, { correlationId?: string; ifMatch?: number }>;
}

/**
 * Returns a service's name with dashes instead of dots. Dots separate the parts of a queue's name, and MongoDB forbids
 * them in a database's name.
 */
export const normalizeServiceName = ({ name }: Pick<Service, "name">): string =>
  name.replaceAll(".", "-");

/**
 * Creates an action that validates its parameters against `schema`, and then calls `run`. Other nodes can call the
 * action, but moleculer-web does not expose it over HTTP.
 */
export function checkedAction<S extends TSchema>(
  schema: S,
  run: (call: ActionCall<Static<S>>) => unknown,
): ActionSchema {
  const validate = compileValidator(schema);
  return {
    visibility: "public",
    jsonParams: schema,
    async handler(this: Service, ctx: ActionCall<unknown>["ctx"]) {
      const { value, errors } = validate(ctx.params ?? {});
      if (errors.length > 0) throw invalidInput(errors);
      return run({
        self: this,
        service: normalizeServiceName(this),
        params: value as Static<S>,
        ctx,
      });
    },
  } as ActionSchema;
}

/**
 * Returns the Moleculer `meta` for calling an action on behalf of an operator who is already authorized. The action
 * takes the operator's id from `$operator`, instead of asking the application's function `actorOf`. The id is repeated
 * in `user`, where the application's hooks and the default `actorOf` look for it.
 */
export const buildOperatorMeta = (id: string): object => ({
  $operator: id,
  user: { id },
});

/**
 * Returns the id of the operator who called the action, for the audit log.
 * @throws UnauthenticatedError with `errorMessage` if the call names no user
 */
export function requireOperator(ctx: Context, errorMessage: string): string {
  const operatorId = getField(ctx.meta, "$operator");
  if (typeof operatorId === "string") return operatorId;
  const actorId = ctx.broker.backbone.settings.actorOf(ctx);
  if (actorId === undefined) throw new UnauthenticatedError(errorMessage);
  return actorId;
}
