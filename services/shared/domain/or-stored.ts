/**
 * Forms send back every field that they have read, and a stored value may predate its field's format. Such a field is
 * declared with `orStored`: the validator leaves its format to the action, which knows the stored value.
 */
import Type, { type TObject, type TSchema, type TString } from "typebox";
import { compileCheck, compileDecode, invalidInput } from "#backbone/contracts";

const MARK = "x-or-stored";
type Fields = Readonly<Record<string, unknown>>;

/** For top-level params only. The action must use `compileCheckChanged`. */
export const orStored = (schema: TString): TString =>
  Type.String({ ...schema, [MARK]: true });

const fieldsOf = (schema: TSchema): [string, TString][] =>
  Object.entries((schema as Partial<TObject>).properties ?? {}) as [string, TString][];

/** The schema without the formats of these fields. undefined: it has none. */
export function withoutStoredFormats(schema: TSchema): TSchema | undefined {
  const fields = fieldsOf(schema);
  if (!fields.some(([, field]) => MARK in field)) return undefined;
  const lenient = fields.map(([name, field]) => {
    const { format: _, ...rest } = field as { format?: string };
    return [name, MARK in field ? rest : field];
  });
  return { ...schema, properties: Object.fromEntries(lenient) };
}

/**
 * Compiles the check that the validator leaves to the action. It reads the stored values only if a format is violated.
 * @throws InvalidInputError (from the check) if an invalid value differs from the stored one
 */
export function compileCheckChanged(
  schema: TObject,
): (params: Fields, read: () => Promise<object | null | undefined>) => Promise<void> {
  const check = compileCheck(schema);
  return async (params, read) => {
    const faults = check(params);
    if (faults.length === 0) return;
    const stored = compileDecode(schema)((await read()) ?? {}) as Fields;
    const errors = faults.filter(
      ({ path }) => stored[path.slice(1)] !== params[path.slice(1)],
    );
    if (errors.length > 0) throw invalidInput(errors);
  };
}
