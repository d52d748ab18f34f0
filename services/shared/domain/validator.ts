/**
 * Validates the parameters of Moleculer actions. TypeBox schemas are compiled once. Other schemas, such as those of
 * Moleculer's own `$node` actions, are passed to fastest-validator. Invalid input causes an InvalidInputError, which
 * doesn't reveal the names of the node and the action.
 */
import { type Context, type Middleware, Validators } from "moleculer";
import type { TSchema } from "typebox";
import { type AppError, InvalidInputError } from "#backbone/basics";
import { compileCheck, compileValidator, invalidInput } from "#backbone/contracts";
import { asMiddleware } from "#backbone/support";
import { isPrechecked } from "#shared/access/prechecked";
import { withoutStoredFormats } from "./or-stored.ts";

type Handler = (ctx: Context) => Promise<unknown>;
type Params = Record<string, unknown>;
type Checker = ReturnType<InstanceType<typeof Validators.Fastest>["compile"]>;

/**
 * Returns whether the value is a TypeBox object schema. It checks the JSON Schema fields, because TypeBox's hidden
 * `~kind` property is lost when Moleculer copies an action's schema.
 */
function isJsonSchema(schema: unknown): schema is TSchema {
  const { type, properties } = (schema ?? {}) as { type?: unknown; properties?: unknown };
  return type === "object" && typeof properties === "object" && properties !== null;
}

/** Validates a value, and returns it with its strings in canonical form, such as e-mail addresses in lower case. */
export type ParamsValidator = <T>(value: T) => T;

/** Compiles a validator for the schema. The validator throws an InvalidInputError that names up to 20 invalid fields. */
export function compileParamsValidator(schema: TSchema): ParamsValidator {
  const validate = compileValidator(schema);
  const lenientSchema = withoutStoredFormats(schema);
  const checkLenient = lenientSchema && compileCheck(lenientSchema);
  return <T>(input: T): T => {
    const { value, errors } = validate(input);
    if (errors.length === 0 || checkLenient?.(value).length === 0) return value as T;
    throw invalidInput(errors);
  };
}

export class TypeBoxValidator extends Validators.Base {
  readonly #fastest = new Validators.Fastest({});

  constructor() {
    super({});
  }

  override compile(schema: Params): Checker {
    if (!isJsonSchema(schema)) return this.#fastest.compile(schema);
    const validator = compileParamsValidator(schema);
    return ((params: Params) => {
      validator(params);
      return true;
    }) as Checker;
  }

  override validate(params: Params, schema: Params): boolean {
    if (!isJsonSchema(schema)) return this.#fastest.validate(params, schema);
    compileParamsValidator(schema)(params);
    return true;
  }

  override convertSchemaToMoleculer(schema: Params): Params {
    return schema;
  }

  /**
   * Returns the middleware that validates the parameters of actions and events. Unlike the middleware of the base
   * class, it rejects with an InvalidInputError, and converts strings to their canonical form.
   */
  override middleware(): Middleware {
    const wrap = (
      handler: Handler,
      def: { name?: string; params?: unknown },
    ): Handler => {
      if (typeof def.params !== "object" || def.params === null) return handler;
      if (isJsonSchema(def.params))
        return withValidation(compileParamsValidator(def.params), handler, def.name);
      const check = this.compile(def.params as Params);
      return async (ctx) => {
        const result = await check((ctx.params ?? {}) as Params, { meta: ctx } as never);
        if (result !== true) throw toInvalidInputError(result);
        return handler(ctx);
      };
    };
    return asMiddleware({ name: "Validator", localAction: wrap, localEvent: wrap });
  }
}

/** Wraps a handler so that its parameters are validated first, unless the gateway has already checked them. */
const withValidation =
  (validator: ParamsValidator, handler: Handler, name: string | undefined): Handler =>
  async (ctx) => {
    if (!isPrechecked(ctx.params, name)) ctx.params = validator(ctx.params ?? {});
    return handler(ctx);
  };

/** Converts the errors of fastest-validator to an InvalidInputError. */
function toInvalidInputError(result: unknown): AppError {
  const validationErrors = Array.isArray(result)
    ? (result as { field?: string; message?: string }[])
    : [];
  const errors = validationErrors.map(({ field = "", message = "is invalid" }) => ({
    path: `/${field.replaceAll(".", "/")}`,
    message,
  }));
  return new InvalidInputError("The input is invalid.", { errors });
}
