/**
 * Finds a list or text that is too large for its schema, without looking into it. Converting such a value and explaining
 * its other errors can take quadratic time.
 */
import type { TSchema } from "typebox";
import type { FieldError } from "../../util/errors/errors.ts";
import { partOf } from "../../util/values/part-of.ts";

/** Returns the first part that is too large. */
export type Measure = (value: unknown) => FieldError | undefined;

interface Node {
  maxItems?: number;
  maxLength?: number;
  items?: TSchema;
  properties?: Record<string, TSchema>;
  anyOf?: TSchema[];
}

const unlimited: Measure = () => undefined;

export function compileMeasure(schema: TSchema): Measure {
  const { maxItems, maxLength, items, properties = {}, anyOf } = schema as Node;
  return firstOf([
    maxItems === undefined ? unlimited : ofList(maxItems),
    maxLength === undefined ? unlimited : ofText(maxLength),
    items ? ofItems(compileMeasure(items)) : unlimited,
    ...Object.entries(properties).map(([name, one]) =>
      ofField(name, compileMeasure(one)),
    ),
    anyOf ? ofChoice(anyOf) : unlimited,
  ]);
}

function firstOf(all: readonly Measure[]): Measure {
  const measures = all.filter((measure) => measure !== unlimited);
  if (measures.length < 2) return measures[0] ?? unlimited;
  return (value) => {
    for (const measure of measures) {
      const error = measure(value);
      if (error) return error;
    }
    return undefined;
  };
}

const ofList =
  (maxItems: number): Measure =>
  (value) =>
    Array.isArray(value) && value.length > maxItems
      ? { path: "", message: `must not have more than ${maxItems} items` }
      : undefined;

/**
 * The limit applies to the canonical form, which may be shorter: it is trimmed, and one character may have been sent as
 * several. So only texts far past the limit are refused here.
 */
function ofText(maxLength: number): Measure {
  const room = 4 * maxLength + 1_000;
  return (value) =>
    typeof value === "string" && value.length > room
      ? { path: "", message: `must not have more than ${maxLength} characters` }
      : undefined;
}

const below = (step: string | number, { path, message }: FieldError): FieldError => ({
  path: `/${step}${path}`,
  message,
});

function ofField(name: string, measure: Measure): Measure {
  if (measure === unlimited) return unlimited;
  return (value) => {
    const error = measure(partOf(value, name));
    return error && below(name, error);
  };
}

function ofItems(measure: Measure): Measure {
  if (measure === unlimited) return unlimited;
  return (value) => {
    if (!Array.isArray(value)) return undefined;
    for (const [index, item] of value.entries()) {
      const error = measure(item);
      if (error) return below(index, error);
    }
    return undefined;
  };
}

const SMALL_TYPES: readonly unknown[] = ["null", "boolean", "integer", "number"];
const canBeLarge = (schema: TSchema): boolean =>
  !SMALL_TYPES.includes(partOf(schema, "type")) &&
  !("enum" in schema || "const" in schema);

/** A value is too large only if it is so for every alternative. */
function ofChoice(anyOf: readonly TSchema[]): Measure {
  const measures = anyOf.filter(canBeLarge).map(compileMeasure);
  if (measures.includes(unlimited)) return unlimited;
  return (value) => {
    const errors = measures.map((measure) => measure(value));
    return errors.includes(undefined) ? undefined : errors[0];
  };
}
