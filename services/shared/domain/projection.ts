/**
 * Compiles projections, which copy a value and keep only the fields that its schema declares. TypeBox's own `Clean` is
 * not used, because it traverses the schema and sorts its unions on every call. `Clean` also modifies the original
 * value, which may be cached.
 */
import type { TSchema } from "typebox";
import { compileLazily } from "#backbone/contracts";

export type Projection = (value: unknown) => unknown;

interface SchemaNode {
  type?: string;
  properties?: Record<string, TSchema>;
  additionalProperties?: unknown;
  items?: TSchema;
  anyOf?: TSchema[];
  allOf?: TSchema[];
}

const identity: Projection = (value) => value;
const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" &&
  value !== null &&
  !Array.isArray(value) &&
  !(value instanceof Date);

/**
 * Returns a function that copies a value without the fields that the schema doesn't declare. The function doesn't
 * validate, so an invalid value stays invalid.
 */
export function compileProjection(schema: TSchema): Projection {
  const { properties, additionalProperties, items, anyOf, allOf } = schema as SchemaNode;
  if (anyOf) return compileUnion(anyOf);
  if (allOf)
    return compileObject(
      Object.assign({}, ...allOf.map((part) => (part as SchemaNode).properties ?? {})),
    );
  if (properties && additionalProperties !== true) return compileObject(properties);
  if (items && !Array.isArray(items)) return compileArray(items);
  return identity;
}

function compileObject(properties: Record<string, TSchema>): Projection {
  const fields = Object.entries(properties).map(
    ([name, schema]) => [name, compileProjection(schema)] as const,
  );
  return (value) => {
    if (!isObject(value)) return value;
    const copy: Record<string, unknown> = {};
    for (const [name, project] of fields) {
      const field = value[name];
      if (field !== undefined) copy[name] = project === identity ? field : project(field);
    }
    return copy;
  };
}

function compileArray(items: TSchema): Projection {
  const project = compileProjection(items);
  if (project === identity) return identity;
  return (value) => (Array.isArray(value) ? value.map(project) : value);
}

/**
 * Compiles the projection for a union. It uses the first variant that the value satisfies. If the value satisfies none,
 * it uses the variant that has the most fields in common with the value.
 */
function compileUnion(anyOf: readonly TSchema[]): Projection {
  const variants = anyOf.map((schema) => ({
    project: compileProjection(schema),
    schema,
    names: Object.keys((schema as SchemaNode).properties ?? {}),
  }));
  const objectVariants = variants.filter(({ project }) => project !== identity);
  const [firstVariant] = objectVariants;
  if (!firstVariant) return identity;
  // If only one variant has fields, as in `X | null`, that variant is used without validating the value.
  if (objectVariants.length === 1)
    return (value) =>
      typeof value === "object" && value !== null ? firstVariant.project(value) : value;
  const checks = variants.map(({ project, schema }) => ({
    project,
    getValidator: compileLazily(schema),
  }));
  return (value) => {
    if (typeof value !== "object" || value === null) return value;
    const matchingVariant = checks.find(({ getValidator }) =>
      getValidator().Check(value),
    );
    if (matchingVariant) return matchingVariant.project(value);
    const countSharedFields = (names: readonly string[]): number =>
      names.filter((name) => name in value).length;
    return objectVariants
      .reduce((best, next) =>
        countSharedFields(next.names) > countSharedFields(best.names) ? next : best,
      )
      .project(value);
  };
}
