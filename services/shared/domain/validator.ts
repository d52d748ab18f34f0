/**
 * Moleculer's validator for our schemas. TypeBox schemas in `params` are compiled once; others (Moleculer's own
 * `$node`) are passed to fastest-validator. Invalid input causes our InvalidInputError, without node and action names.
 */
import { type Context, type Middleware, Validators } from "moleculer";
import type { TSchema } from "typebox";
import { type AppError, InvalidInputError } from "#backbone/basics";
import { compileCheck, compileValidator, invalidInput } from "#backbone/contracts";
import { asMiddleware } from "#backbone/support";
import { isLetIn } from "#shared/access/let-in";
import { withoutStoredFormats } from "./or-stored.ts";

type Handler = (ctx: Context) => Promise<unknown>;
type Params = Record<string, unknown>;
type Checker = ReturnType<InstanceType<typeof Validators.Fastest>["compile"]>;

/**
 * Recognises TypeBox objects by their JSON Schema, because Moleculer copies action schemas, which loses TypeBox's
 * hidden `~kind`.
 */
function isJsonSchema(schema: unknown): schema is TSchema {
  const { type, properties } = (schema ?? {}) as { type?: unknown; properties?: unknown };
  return type === "object" && typeof properties === "object" && properties !== null;
}

/** Returns the value with its texts in canonical form. */
export type Door = <T>(value: T) => T;

/** Throws InvalidInputError naming every invalid field. */
export function doorOf(schema: TSchema): Door {
  const open = compileValidator(schema);
  const lenient = withoutStoredFormats(schema);
  const checkLenient = lenient && compileCheck(lenient);
  return <T>(sent: T): T => {
    const { value, errors } = open(sent);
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
    const validator = doorOf(schema);
    return ((params: Params) => {
      validator(params);
      return true;
    }) as Checker;
  }

  override validate(params: Params, schema: Params): boolean {
    if (!isJsonSchema(schema)) return this.#fastest.validate(params, schema);
    doorOf(schema)(params);
    return true;
  }

  override convertSchemaToMoleculer(schema: Params): Params {
    return schema;
  }

  /** Like the base class, but rejects with our error instead of throwing, and converts texts to their canonical form. */
  override middleware(): Middleware {
    const wrap = (
      handler: Handler,
      def: { name?: string; params?: unknown },
    ): Handler => {
      if (typeof def.params !== "object" || def.params === null) return handler;
      if (isJsonSchema(def.params)) return behind(doorOf(def.params), handler, def.name);
      const check = this.compile(def.params as Params);
      return async (ctx) => {
        const verdict = await check((ctx.params ?? {}) as Params, { meta: ctx } as never);
        if (verdict !== true) throw foreignFault(verdict);
        return handler(ctx);
      };
    };
    return asMiddleware({ name: "Validator", localAction: wrap, localEvent: wrap });
  }
}

/** The handler with validation. */
const behind =
  (validator: Door, handler: Handler, name: string | undefined): Handler =>
  async (ctx) => {
    if (!isLetIn(ctx.params, name)) ctx.params = validator(ctx.params ?? {});
    return handler(ctx);
  };

/** Converts fastest-validator's errors to ours. */
function foreignFault(verdict: unknown): AppError {
  const faults = Array.isArray(verdict)
    ? (verdict as { field?: string; message?: string }[])
    : [];
  const errors = faults.map(({ field = "", message = "is invalid" }) => ({
    path: `/${field.replaceAll(".", "/")}`,
    message,
  }));
  return new InvalidInputError("The input is invalid.", { errors });
}
