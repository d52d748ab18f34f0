/**
 * Finds the breaking changes between a released and a current schema, for data that travel in one direction, such as a
 * request or a response. Events travel in both directions between releases, so scripts/released/compatibility.ts has a
 * stricter rule for them.
 */
import {
  type Difference,
  formatValue,
  getFields,
  getRequiredFields,
  type Schema,
} from "./compatibility.ts";

/**
 * The direction of the data. `takes` is input that an application sends to us, and `gives` is output that the
 * application receives.
 */
export type Direction = "takes" | "gives";

export function findSchemaBreaks(
  direction: Direction,
  released: Schema,
  current: Schema,
  path = "",
): Difference[] {
  if (released.anyOf || current.anyOf)
    return findBranchBreaks(direction, released, current, path);
  const reasons = [
    ...findTypeBreaks(direction, released, current),
    ...findChoiceBreaks(direction, released, current),
    ...(direction === "takes"
      ? findConstraintBreaks(released, current)
      : findFormatBreaks(released, current)),
  ];
  return [
    ...reasons.map((reason) => ({ path, reason })),
    ...findFieldBreaks(direction, released, current, path),
    ...findItemBreaks(direction, released, current, path),
  ];
}

const listBranches = (schema: Schema): Schema[] => {
  const { anyOf, ...common } = schema;
  return Array.isArray(anyOf)
    ? anyOf.flatMap((branch) => listBranches({ ...common, ...branch }))
    : [schema];
};

/**
 * Compares schemas with `anyOf`. Every branch that the sender may use must be compatible with at least one branch that
 * the receiver accepts.
 */
function findBranchBreaks(
  direction: Direction,
  released: Schema,
  current: Schema,
  path: string,
): Difference[] {
  const [senderSchema, receiverSchema] =
    direction === "takes" ? [released, current] : [current, released];
  return listBranches(senderSchema).flatMap((senderBranch) => {
    const sameTypeBranches = listBranches(receiverSchema).filter((receiverBranch) =>
      fitsType(senderBranch, receiverBranch),
    );
    const [fewestBreaks] = sameTypeBranches
      .map((receiverBranch) =>
        direction === "takes"
          ? findSchemaBreaks(direction, senderBranch, receiverBranch, path)
          : findSchemaBreaks(direction, receiverBranch, senderBranch, path),
      )
      .sort((a, b) => a.length - b.length);
    const wording = direction === "takes" ? "can no longer be" : "can now be";
    return (
      fewestBreaks ?? [
        { path, reason: `it ${wording} ${senderBranch.type ?? "anything"}` },
      ]
    );
  });
}

const fitsType = (senderSchema: Schema, receiverSchema: Schema): boolean =>
  receiverSchema.type === undefined ||
  formatValue(receiverSchema.type) === formatValue(inferType(senderSchema)) ||
  (senderSchema.type === "integer" && receiverSchema.type === "number");

/** Returns a schema's `type`. An `enum` schema may have no `type`, so the type of its first value is used then. */
const inferType = ({ type, enum: values }: Schema): unknown =>
  type ?? (Array.isArray(values) ? typeof values[0] : undefined);

function findTypeBreaks(
  direction: Direction,
  released: Schema,
  current: Schema,
): string[] {
  const fits =
    direction === "takes" ? fitsType(released, current) : fitsType(current, released);
  return fits ? [] : [describeChange("type", released, current)];
}

const describeChange = (keyword: string, released: Schema, current: Schema): string =>
  `${keyword} changed from ${formatValue(released[keyword])} to ${formatValue(current[keyword])}`;

const listChoices = (schema: Schema): unknown[] | undefined =>
  "const" in schema ? [schema.const] : (schema.enum as unknown[] | undefined);

/**
 * Compares the allowed values of an `enum` or `const`. Removing a value is a breaking change in a response too, because
 * an application may be waiting for that value.
 */
function findChoiceBreaks(
  direction: Direction,
  released: Schema,
  current: Schema,
): string[] {
  const [before, after] = [listChoices(released), listChoices(current)];
  if (before && after)
    return before
      .filter((choice) => !after.includes(choice))
      .map((choice) => `the choice ${formatValue(choice)} was removed`);
  if (direction === "takes") return after ? ["it was narrowed to a list of choices"] : [];
  return before ? ["its list of choices was removed"] : [];
}

const COMPARED_ELSEWHERE = new Set([
  ...["type", "enum", "const", "properties", "required", "items"],
  ...["patternProperties", "additionalProperties", "default"],
]);

/**
 * Compares the constraints on input. A limit may be loosened, and a constraint may be removed. Any other change is
 * reported, because we can't tell whether a changed pattern accepts more or less.
 */
function findConstraintBreaks(released: Schema, current: Schema): string[] {
  const isCompatible = (keyword: string): boolean => {
    if (/^(max|exclusiveMax)/.test(keyword))
      return Number(current[keyword]) >= Number(released[keyword]);
    if (/^(min|exclusiveMin)/.test(keyword))
      return Number(current[keyword]) <= Number(released[keyword]);
    return formatValue(current[keyword]) === formatValue(released[keyword]);
  };
  const rules = Object.keys(current).filter(
    (keyword) => !COMPARED_ELSEWHERE.has(keyword),
  );
  if ("default" in released) rules.push("default");
  if (current.additionalProperties === false) rules.push("additionalProperties");
  return rules
    .filter((rule) => !isCompatible(rule))
    .map((rule) => describeChange(rule, released, current));
}

const findFormatBreaks = (released: Schema, current: Schema): string[] =>
  released.format === undefined || released.format === current.format
    ? []
    : [describeChange("format", released, current)];

function findFieldBreaks(
  direction: Direction,
  released: Schema,
  current: Schema,
  path: string,
): Difference[] {
  const after = getFields(current);
  const breakAt = (name: string, reason: string): Difference[] => [
    { path: `${path}/${name}`, reason },
  ];
  const [requiredBefore, requiredAfter] = [
    getRequiredFields(released),
    getRequiredFields(current),
  ];
  const requiredBreaks =
    direction === "takes"
      ? requiredAfter.flatMap((name) =>
          requiredBefore.includes(name) ? [] : breakAt(name, "it is required"),
        )
      : requiredBefore.flatMap((name) =>
          name in after && !requiredAfter.includes(name)
            ? breakAt(name, "it may be missing")
            : [],
        );
  return [
    ...Object.entries(getFields(released)).flatMap(([name, before]) => {
      const field = after[name];
      return field
        ? findSchemaBreaks(direction, before, field, `${path}/${name}`)
        : breakAt(name, "it was removed");
    }),
    ...requiredBreaks,
  ];
}

/** Returns the schema of an array's items or of a record's values, or undefined if the schema has neither. */
const getItemSchema = (schema: Schema): Schema | undefined =>
  [
    schema.items,
    Object.values(schema.patternProperties ?? {})[0],
    schema.additionalProperties,
  ].find((candidate) => typeof candidate === "object");

function findItemBreaks(
  direction: Direction,
  released: Schema,
  current: Schema,
  path: string,
): Difference[] {
  const [before, after] = [getItemSchema(released), getItemSchema(current)];
  return before || after
    ? findSchemaBreaks(direction, before ?? {}, after ?? {}, `${path}/*`)
    : [];
}
