/** Actions for operators. They check their own parameters, so they work with every validator of the broker. */
import type { ActionSchema, Context, Service } from "moleculer";
import type { Static, TSchema } from "typebox";
import { UnauthenticatedError } from "../../util/errors/errors.ts";
import { partOf } from "../../util/values/part-of.ts";
import { compileValidator, invalidInput } from "./schema.ts";

export type Actions = Record<string, ActionSchema>;

/** What such an action knows of its call. */
export interface Called<P> {
  readonly self: Service;
  /** The name of the service, as in its queue and database. */
  readonly service: string;
  readonly params: P;
  readonly ctx: Context<unknown, { correlationId?: string; ifMatch?: number }>;
}

/** Dots would be read as parts of a queue's name, and MongoDB refuses them in a database's. */
export const nameOf = ({ name }: Pick<Service, "name">): string =>
  name.replaceAll(".", "-");

/** Other nodes can call it, but moleculer-web does not publish it. */
export function checkedAction<S extends TSchema>(
  schema: S,
  run: (called: Called<Static<S>>) => unknown,
): ActionSchema {
  const open = compileValidator(schema);
  return {
    visibility: "public",
    jsonParams: schema,
    async handler(this: Service, ctx: Called<unknown>["ctx"]) {
      const { value, errors } = open(ctx.params ?? {});
      if (errors.length > 0) throw invalidInput(errors);
      return run({ self: this, service: nameOf(this), params: value as Static<S>, ctx });
    },
  } as ActionSchema;
}

/** The `meta` of calls for an operator who is already authorized, whatever `actorOf` reads. Nodes of 1.0.0 read `user`. */
export const actAs = (id: string): object => ({ $operator: id, user: { id } });

/** Who takes a step that is recorded. @throws UnauthenticatedError with the refusal */
export function operatorOf(ctx: Context, refusal: string): string {
  const named = partOf(ctx.meta, "$operator");
  if (typeof named === "string") return named;
  const actorId = ctx.broker.backbone.settings.actorOf(ctx);
  if (actorId === undefined) throw new UnauthenticatedError(refusal);
  return actorId;
}
