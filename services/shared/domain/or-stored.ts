/**
 * Lets an update send back a stored value that the field's current format would reject. Forms send back every field
 * that they have loaded, including values that were stored before the format became stricter. The request validator
 * therefore skips the format of a field that is declared with `allowStoredValue`. The action checks the format instead,
 * and only if the value has changed.
 */
import Type, { type TObject, type TSchema, type TString } from "typebox";
import { compileCheck, compileDecode, invalidInput } from "#backbone/contracts";

const OR_STORED_KEYWORD = "x-or-stored";
type Fields = Readonly<Record<string, unknown>>;

/**
 * Marks a string parameter whose format is checked only if its value differs from the stored value. It works only for
 * top-level parameters, and the action must run that check itself with `compileCheckChanged`.
 */
export const allowStoredValue = (schema: TString): TString =>
  Type.String({ ...schema, [OR_STORED_KEYWORD]: true });

const listFields = (schema: TSchema): [string, TString][] =>
  Object.entries((schema as Partial<TObject>).properties ?? {}) as [string, TString][];

/**
 * Returns a copy of the schema in which the fields that are marked with `allowStoredValue` have no format. Returns
 * undefined if no field is marked.
 */
export function withoutStoredFormats(schema: TSchema): TSchema | undefined {
  const fields = listFields(schema);
  if (!fields.some(([, field]) => OR_STORED_KEYWORD in field)) return undefined;
  const lenientFields = fields.map(([name, field]) => {
    const { format: _, ...rest } = field as { format?: string };
    return [name, OR_STORED_KEYWORD in field ? rest : field];
  });
  return { ...schema, properties: Object.fromEntries(lenientFields) };
}

/**
 * Compiles the format check that an action must run for its `allowStoredValue` parameters. The returned function loads
 * the stored values only if a parameter is invalid. It throws InvalidInputError if an invalid parameter differs from
 * its stored value.
 */
export function compileCheckChanged(
  schema: TObject,
): (
  params: Fields,
  loadStored: () => Promise<object | null | undefined>,
) => Promise<void> {
  const check = compileCheck(schema);
  return async (params, loadStored) => {
    const formatErrors = check(params);
    if (formatErrors.length === 0) return;
    const storedFields = compileDecode(schema)((await loadStored()) ?? {}) as Fields;
    const errors = formatErrors.filter(
      ({ path }) => storedFields[path.slice(1)] !== params[path.slice(1)],
    );
    if (errors.length > 0) throw invalidInput(errors);
  };
}
