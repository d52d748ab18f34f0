/**
 * Tests input validation: every field of every route is sent with each kind of value that its schema forbids. The cases
 * are generated from the route table.
 */
import { describe, expect, it } from "@jest/globals";
import type { TSchema } from "typebox";
import { newId } from "#backbone/basics";
import { type ApiResponse, PNG } from "#harness/product";
import { contracts } from "../../../services/contracts.ts";
import { buildRoutes, type Route } from "../../../services/gateway/routes.ts";
import { openProduct } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

interface Field {
  type?: string;
  anyOf?: Field[];
  enum?: unknown[];
  const?: unknown;
  format?: string;
  pattern?: string;
  minLength?: number;
  maxLength?: number;
  minimum?: number;
  maximum?: number;
  maxItems?: number;
  items?: Field;
}
interface Case {
  route: Route;
  name: string;
  /** The name of the invalid field, which the error response must point to. */
  field: string;
  body?: object;
  query?: string;
}

const routes = buildRoutes(contracts);
const listAlternatives = (field: Field): Field[] => field.anyOf ?? [field];
const isNullable = (field: Field): boolean =>
  listAlternatives(field).some(({ type }) => type === "null");
const acceptsAnything = (field: Field): boolean =>
  listAlternatives(field).some(({ type, enum: words }) => !type && !words);
const getNonNullSchema = (field: Field): Field =>
  listAlternatives(field).find(({ type }) => type !== "null") ?? field;

/**
 * An invalid value for each lenient format that would accept the default invalid value "nonsense". Undefined means that
 * the format accepts any string.
 */
const INVALID_BY_FORMAT: Record<string, string | undefined> = {
  line: "a\u2028b",
  "postal-address": "a\u2028b",
  text: "\u200b\u3164",
  query: "\u200b\u2800",
  "file-name": "..\\x",
  locale: "en_US",
  base64url: "no base64",
  password: undefined,
  reference: undefined,
};
const getInvalidValue = (format: string): string | undefined =>
  format in INVALID_BY_FORMAT ? INVALID_BY_FORMAT[format] : "nonsense";

/** Returns values that the schema must reject, keyed by a description of what is wrong with each. */
function wrongValues(schema: Field): Record<string, unknown> {
  if (acceptsAnything(schema)) return {};
  const {
    type,
    enum: words,
    maxLength,
    minLength,
    minimum,
    maximum,
    maxItems,
    format,
    pattern,
  } = getNonNullSchema(schema);
  const isText = type === "string" || words !== undefined;
  return {
    ...(!isNullable(schema) && { null: null }),
    "of another type": isText ? 12_345 : "nonsense",
    ...(type !== "object" && { "an operator": { $gt: "" } }),
    ...(type !== "array" && { "a list": [] }),
    ...(words && { "another word": "nonsense" }),
    ...(format &&
      getInvalidValue(format) !== undefined && {
        [`no ${format}`]: getInvalidValue(format),
      }),
    ...(pattern && !format && { "against its pattern": "\u0000" }),
    ...(minLength && { empty: "" }),
    ...(maxLength !== undefined && { "too long": "x".repeat(maxLength + 1) }),
    ...(minimum !== undefined && { "too small": minimum - 1 }),
    ...(maximum !== undefined && { "too large": maximum + 1 }),
    ...(type === "integer" && { "a fraction": 1.5 }),
    ...(maxItems !== undefined && { "too many": Array(maxItems + 1).fill("x") }),
  };
}

function bodyCases(route: Route): Case[] {
  const { properties, required = [] } = route.def.params as TSchema & {
    properties: Record<string, Field>;
    required?: string[];
  };
  const missing = route.inBody
    .filter((field) => required.includes(field))
    .map((field) => ({ route, name: `${field} missing`, field, body: {} }));
  const wrong = route.inBody.flatMap((field) =>
    Object.entries(wrongValues(properties[field] as Field)).map(([name, value]) => ({
      route,
      name: `${field}: ${name}`,
      field,
      body: { [field]: value },
    })),
  );
  const unknown = {
    route,
    name: "an unknown field",
    field: "isAdmin",
    body: { isAdmin: true },
  };
  return [...missing, ...wrong, ...(route.upload ? [] : [unknown])];
}

function queryCases(route: Route): Case[] {
  const { properties } = route.def.params as TSchema & {
    properties: Record<string, Field>;
  };
  const wrong = route.inQuery.flatMap((field) => {
    const texts = Object.entries(wrongValues(properties[field] as Field)).filter(
      ([name, value]) =>
        typeof value === "string" ||
        (typeof value === "number" && name !== "of another type"),
    );
    const cases = texts.map(([name, value]) => ({
      name,
      query: `${field}=${encodeURIComponent(String(value))}`,
    }));
    const twice = { name: "twice", query: `${field}=1&${field}=2` };
    const operator = { name: "an operator", query: `${field}[$ne]=1` };
    return [...cases, twice, operator].map((testCase) => ({
      route,
      field: testCase.name === "an operator" ? `${field}[$ne]` : field,
      name: `?${field}: ${testCase.name}`,
      query: testCase.query,
    }));
  });
  return [
    ...wrong,
    {
      route,
      name: "an unknown query parameter",
      field: "isAdmin",
      query: "isAdmin=true",
    },
  ];
}

const takesBody = ({ method, upload }: Route): boolean =>
  method !== "GET" && method !== "DELETE" && !upload;
/**
 * Returns whether the body's fields are validated. They aren't for an incoming webhook, whose JSON is kept as one
 * string so that its signature can be checked.
 */
const takesFields = (route: Route): boolean =>
  takesBody(route) && !route.textBody?.types.includes("application/json");
const cases = routes.flatMap((route) => [
  ...(takesFields(route) ? bodyCases(route) : []),
  ...queryCases(route),
]);

const { rest, admin } = await setUp(openProduct);

describe("input validation of all routes", () => {
  /** Returns the route's path with well-formed values for its parameters. */
  const buildPath = ({ path, def }: Route): string =>
    path.replace(/\{(\w+)\}/g, (_, name: string) => {
      const { enum: words, format } = getNonNullSchema(
        (def.params.properties as Record<string, Field>)[name] as Field,
      );
      return format === "uuid" ? newId() : words ? String(words[0]) : "tickets:1";
    });
  const send = ({ route, body, query }: Case): Promise<ApiResponse> =>
    rest
      .as(admin)
      .call(
        route.method,
        buildPath(route) + (query ? `?${query}` : ""),
        buildBody(route, body),
      );
  const buildBody = (route: Route, body: object | undefined) =>
    route.upload ? PNG : takesBody(route) ? (body ?? {}) : undefined;

  it("more than 500 invalid inputs are generated, covering every route", () => {
    expect(cases.length).toBeGreaterThan(500);
    const tried = new Set(cases.map(({ route }) => route.action));
    expect(routes.filter(({ action }) => !tried.has(action))).toEqual([]);
  });

  it.each(routes.map((route) => [`${route.method} ${route.path}`, route] as const))(
    "%s rejects each invalid field with a 422 that names the field",
    async (_, route) => {
      for (const testCase of cases.filter((candidate) => candidate.route === route)) {
        const { status, body } = await send(testCase);
        const named = (body?.errors ?? []).some(
          ({ path }: { path: string }) =>
            path === `/${testCase.field}` || path.startsWith(`/${testCase.field}/`),
        );
        expect([testCase.name, status, body?.code, named]).toEqual([
          testCase.name,
          422,
          "INVALID_INPUT",
          true,
        ]);
        // The error messages must not show a regular expression to the user.
        expect(body.detail + JSON.stringify(body.errors)).not.toMatch(
          /pattern|\(\?|\[\^|match format/,
        );
      }
    },
  );
});
