/**
 * Compares two schemas of data that travel one way. Events travel both ways between releases, and have the stricter
 * rule of scripts/released/compatibility.ts.
 */
import {
  type Difference,
  fieldsOf,
  requiredOf,
  type Schema,
  shown,
} from "./compatibility.ts";

/** `takes`: the program sends the data. `gives`: it reads them. */
export type Way = "takes" | "gives";

export function schemaBreaks(
  way: Way,
  old: Schema,
  now: Schema,
  path = "",
): Difference[] {
  if (old.anyOf || now.anyOf) return branchBreaks(way, old, now, path);
  const reasons = [
    ...typeBreaks(way, old, now),
    ...choiceBreaks(way, old, now),
    ...(way === "takes" ? ruleBreaks(old, now) : formatBreaks(old, now)),
  ];
  return [
    ...reasons.map((reason) => ({ path, reason })),
    ...fieldBreaks(way, old, now, path),
    ...memberBreaks(way, old, now, path),
  ];
}

const branchesOf = (schema: Schema): Schema[] => {
  const { anyOf, ...common } = schema;
  return Array.isArray(anyOf)
    ? anyOf.flatMap((branch) => branchesOf({ ...common, ...branch }))
    : [schema];
};

/** Every form that the sender may choose must fit a form that the receiver knows. */
function branchBreaks(way: Way, old: Schema, now: Schema, path: string): Difference[] {
  const [sent, known] = way === "takes" ? [old, now] : [now, old];
  return branchesOf(sent).flatMap((form) => {
    const alike = branchesOf(known).filter((other) => fitsType(form, other));
    const [nearest] = alike
      .map((other) =>
        way === "takes"
          ? schemaBreaks(way, form, other, path)
          : schemaBreaks(way, other, form, path),
      )
      .sort((a, b) => a.length - b.length);
    const what = way === "takes" ? "can no longer be" : "can now be";
    return nearest ?? [{ path, reason: `it ${what} ${form.type ?? "anything"}` }];
  });
}

const fitsType = (sent: Schema, known: Schema): boolean =>
  known.type === undefined ||
  shown(known.type) === shown(typeOf(sent)) ||
  (sent.type === "integer" && known.type === "number");

/** Lists of words come without a type. */
const typeOf = ({ type, enum: values }: Schema): unknown =>
  type ?? (Array.isArray(values) ? typeof values[0] : undefined);

function typeBreaks(way: Way, old: Schema, now: Schema): string[] {
  const fits = way === "takes" ? fitsType(old, now) : fitsType(now, old);
  return fits ? [] : [changed("type", old, now)];
}

const changed = (keyword: string, old: Schema, now: Schema): string =>
  `${keyword} changed from ${shown(old[keyword])} to ${shown(now[keyword])}`;

const choicesOf = (schema: Schema): unknown[] | undefined =>
  "const" in schema ? [schema.const] : (schema.enum as unknown[] | undefined);

/** Programs wait for the words that they know, so answers keep theirs too. */
function choiceBreaks(way: Way, old: Schema, now: Schema): string[] {
  const [before, after] = [choicesOf(old), choicesOf(now)];
  if (before && after)
    return before
      .filter((choice) => !after.includes(choice))
      .map((choice) => `the choice ${shown(choice)} was removed`);
  if (way === "takes") return after ? ["it was narrowed to a list of choices"] : [];
  return before ? ["its list of choices was removed"] : [];
}

const COMPARED_ELSEWHERE = new Set([
  ...["type", "enum", "const", "properties", "required", "items"],
  ...["patternProperties", "additionalProperties", "default"],
]);

/** Limits may be loosened and rules dropped. Whether another pattern accepts more can't be decided. */
function ruleBreaks(old: Schema, now: Schema): string[] {
  const isKept = (keyword: string): boolean => {
    if (/^(max|exclusiveMax)/.test(keyword))
      return Number(now[keyword]) >= Number(old[keyword]);
    if (/^(min|exclusiveMin)/.test(keyword))
      return Number(now[keyword]) <= Number(old[keyword]);
    return shown(now[keyword]) === shown(old[keyword]);
  };
  const rules = Object.keys(now).filter((keyword) => !COMPARED_ELSEWHERE.has(keyword));
  if ("default" in old) rules.push("default");
  if (now.additionalProperties === false) rules.push("additionalProperties");
  return rules.filter((rule) => !isKept(rule)).map((rule) => changed(rule, old, now));
}

const formatBreaks = (old: Schema, now: Schema): string[] =>
  old.format === undefined || old.format === now.format
    ? []
    : [changed("format", old, now)];

function fieldBreaks(way: Way, old: Schema, now: Schema, path: string): Difference[] {
  const after = fieldsOf(now);
  const at = (name: string, reason: string): Difference[] => [
    { path: `${path}/${name}`, reason },
  ];
  const [needed, needs] = [requiredOf(old), requiredOf(now)];
  const presence =
    way === "takes"
      ? needs.flatMap((name) => (needed.includes(name) ? [] : at(name, "it is required")))
      : needed.flatMap((name) =>
          name in after && !needs.includes(name) ? at(name, "it may be missing") : [],
        );
  return [
    ...Object.entries(fieldsOf(old)).flatMap(([name, before]) => {
      const field = after[name];
      return field
        ? schemaBreaks(way, before, field, `${path}/${name}`)
        : at(name, "it was removed");
    }),
    ...presence,
  ];
}

/** The schema of an array's items or a record's values. */
const memberOf = (schema: Schema): Schema | undefined =>
  [
    schema.items,
    Object.values(schema.patternProperties ?? {})[0],
    schema.additionalProperties,
  ].find((one) => typeof one === "object");

function memberBreaks(way: Way, old: Schema, now: Schema, path: string): Difference[] {
  const [before, after] = [memberOf(old), memberOf(now)];
  return before || after ? schemaBreaks(way, before ?? {}, after ?? {}, `${path}/*`) : [];
}
