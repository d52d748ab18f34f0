/** Tests that oversized input is rejected by its size alone, and that the error response stays small. */
import { describe, expect, it } from "@jest/globals";
import Type from "typebox";
import {
  type AppError,
  type FieldError,
  getField,
  InvalidInputError,
} from "#backbone/basics";
import { compileCheck, compileValidator, MAX_ERRORS } from "#backbone/contracts";
import { createRegistry } from "#shared/domain/registry";
import { nullable } from "#shared/fields";
import { contracts } from "../../../services/contracts.ts";
import { assembleParams } from "../../../services/gateway/requests/input.ts";
import { assertSafeJson } from "../../../services/gateway/requests/json-guard.ts";
import { buildRoutes, type Route } from "../../../services/gateway/routes.ts";

/** Creates an array that throws if its first item is read. */
const unreadableArray = (length: number): unknown[] =>
  new Proxy(Array<unknown>(length).fill(1), {
    get(list, key) {
      if (key === "0") throw new Error("An item was read.");
      return Reflect.get(list, key);
    },
  });

interface ArrayField {
  path: string;
  maxItems: number | undefined;
  isUnique: boolean;
  /** Builds a whole input value that has the given array at this field's path. */
  wrap: (list: unknown) => unknown;
}

function findArrayFields(
  schema: unknown,
  path = "",
  wrap: ArrayField["wrap"] = (value) => value,
): ArrayField[] {
  const items = getField(schema, "items");
  const maxItems = getField(schema, "maxItems") as number | undefined;
  const isUnique = getField(schema, "uniqueItems") === true;
  return [
    ...(items ? [{ path, maxItems, isUnique, wrap }] : []),
    ...(items ? findArrayFields(items, `${path}/0`, (value) => wrap([value])) : []),
    ...Object.entries(getField(schema, "properties") ?? {}).flatMap(([name, field]) =>
      findArrayFields(field, `${path}/${name}`, (value) => wrap({ [name]: value })),
    ),
    ...Object.values(getField(schema, "anyOf") ?? []).flatMap((alternative) =>
      findArrayFields(alternative, path, wrap),
    ),
  ];
}

const registry = createRegistry(contracts);
const schemas = [
  ...contracts.flatMap(({ actions }) =>
    Object.values(actions).map(({ params }) => params),
  ),
  ...registry
    .events()
    .flatMap(({ def }) => Object.values(def.versions).map(({ schema }) => schema)),
];
const lists = schemas.flatMap((schema) =>
  findArrayFields(schema).map((field) => ({ ...field, schema })),
);

describe("arrays in requests and events", () => {
  it("rejects an array with too many items without reading them", () => {
    const limited = lists.filter(({ maxItems }) => maxItems !== undefined);
    expect(limited.length).toBeGreaterThan(20);
    for (const { schema, path, maxItems = 0, wrap } of limited) {
      const value = wrap(unreadableArray(maxItems + 1));
      const errors = [{ path, message: `must not have more than ${maxItems} items` }];
      expect(compileValidator(schema)(value).errors).toEqual(errors);
      expect(compileCheck(schema)(value)).toEqual(errors);
    }
  });

  it("an array with uniqueItems allows at most 1,000 items, because reporting duplicates takes quadratic time", () => {
    const unbounded = lists.filter(
      ({ isUnique, maxItems = Infinity }) => isUnique && maxItems > 1_000,
    );
    expect(unbounded.map(({ path }) => path)).toEqual([]);
  });

  it("in a union, an array may be as long as any alternative allows", () => {
    const upTo = (maxItems: number) => Type.Array(Type.Integer(), { maxItems });
    const check = compileCheck(Type.Union([upTo(1), upTo(2), Type.Null()]));
    expect([[1, 2], null, [1, 2, 3]].map((value) => check(value).length)).toEqual([
      0, 0, 1,
    ]);
  });
});

describe("string length limits", () => {
  const validate = compileValidator(
    nullable(Type.String({ format: "line", maxLength: 3 })),
  );

  it("measures a string after normalising it", () => {
    expect(validate("  a\u0308o\u0308u\u0308  ")).toEqual({ value: "äöü", errors: [] });
  });

  it("rejects a string far above its limit without normalising it or checking anything else", () => {
    const value = ` \0${"a\u0308".repeat(1_000)}`;
    const errors = [{ path: "", message: "must not have more than 3 characters" }];
    expect(validate(value)).toEqual({ value, errors });
  });
});

describe("input with very many errors", () => {
  const names = Array.from({ length: 5_000 }, (_, n) => `field${n}`);
  const objectWithKeys = (keys: string[]) =>
    Object.fromEntries(keys.map((key) => [key, 1]));
  const route = buildRoutes(contracts).find(
    ({ action }) => action === "tickets.create",
  ) as Route;
  const catchFieldErrors = (work: () => unknown): FieldError[] => {
    try {
      work();
      return [];
    } catch (error) {
      return (error as AppError).data.errors as FieldError[];
    }
  };

  it.each<[string, () => unknown]>([
    [
      "body",
      () => assembleParams(route, { path: {}, search: "", body: objectWithKeys(names) }),
    ],
    [
      "query",
      () => assembleParams(route, { path: {}, search: names.join("&"), body: [] }),
    ],
    ["keys", () => assertSafeJson(objectWithKeys(names.map((name) => `$${name}`)))],
  ])("limits the number of errors reported for the %s", (_, work) => {
    expect(catchFieldErrors(work)).toHaveLength(MAX_ERRORS);
  });

  it("InvalidInputError keeps at most 100 errors", () => {
    const errors = names.map((path) => ({ path, message: "is wrong" }));
    expect(new InvalidInputError("", { errors }).data.errors).toEqual(
      errors.slice(0, 100),
    );
  });

  it("schema validation reports a limited number of errors with short paths", () => {
    const fields = Object.fromEntries(
      names.slice(0, 50).map((name) => [name, Type.Null()]),
    );
    expect(compileCheck(Type.Object(fields))({})).toHaveLength(MAX_ERRORS);
    const checkClosedObject = compileCheck(
      Type.Object({}, { additionalProperties: false }),
    );
    const errors = checkClosedObject(
      objectWithKeys(names.map((name) => name.repeat(100))),
    );
    expect(errors).not.toEqual([]);
    expect(JSON.stringify(errors).length).toBeLessThan(5_000);
  });
});
