/** Pure functions that compare the routes, requests and responses on a page of the manual with the OpenAPI document. */
import { Errors } from "typebox/schema";

const METHODS = "GET|POST|PUT|PATCH|DELETE";
/** Matches a route in backticks, or on the first line of an `http` block. */
const ROUTE = new RegExp(`(?:\`|\`http\\n *)(${METHODS}) (/[^\`\\n]*)`, "g");
/**
 * Matches an `http` block and its optional response. The response is a `json` block that follows immediately, or after
 * a paragraph that begins with "The response".
 */
const EXAMPLE = new RegExp(
  `\`\`\`http\\n *(${METHODS}) (/.*)\\n([^\`]*)\`\`\`\\n(?:\\n(?: *The response .*\\n(?:.+\\n)*\\n)? *\`\`\`json\\n([^\`]*)\`\`\`)?`,
  "g",
);
/** Matches a value that stands for a real one in an example: `{id}`, `<Ann's account id>`, `…` or `0195…`. */
const PLACEHOLDER = /^(\{[^{}]+\}|<[^<>]+>|[\w-]*…)$/;

const resolve = (api, node) =>
  node?.$ref
    ? node.$ref
        .split("/")
        .slice(1)
        .reduce((parent, key) => parent[key], api)
    : node;

/** Replaces each union or intersection by its members. */
const listAlternatives = (api, schemas) =>
  schemas
    .map((schema) => resolve(api, schema))
    .filter(Boolean)
    .flatMap((schema) => {
      const members = schema.anyOf ?? schema.oneOf ?? schema.allOf;
      return members ? listAlternatives(api, members) : [schema];
    });

function allowsString(schemas, value: string): boolean {
  const lists = schemas
    .filter(({ type }) => type !== "null")
    .map((schema) => schema.enum ?? ("const" in schema ? [schema.const] : [value]));
  return lists.length === 0 || lists.flat().includes(value);
}

/**
 * Reports the fields and enum values in `value` that the schemas don't define. Missing fields are not reported, because
 * an example may leave them out.
 */
function findUnknown(api, candidates, value, path = ""): string[] {
  const schemas = listAlternatives(api, candidates);
  if (Array.isArray(value)) {
    const itemSchemas = schemas.map(({ items }) => items);
    return value.flatMap((item) => findUnknown(api, itemSchemas, item, path));
  }
  if (typeof value === "string")
    return PLACEHOLDER.test(value) || allowsString(schemas, value)
      ? []
      : [`${path} can't be "${value}"`];
  if (typeof value !== "object" || !schemas.some(({ properties }) => properties))
    return [];
  return Object.entries(value ?? {}).flatMap(([name, field]) => {
    const fieldSchemas = schemas.flatMap(({ properties }) => properties?.[name] ?? []);
    return fieldSchemas.length === 0
      ? [`${path}/${name} is unknown`]
      : findUnknown(api, fieldSchemas, field, `${path}/${name}`);
  });
}

const findParameter = (api, operation, place: string, name: string) =>
  operation.parameters
    ?.map((parameter) => resolve(api, parameter))
    .find((parameter) => parameter.in === place && parameter.name === name);

/**
 * Returns the OpenAPI operation for a method and URL. For a path parameter, the URL may have a placeholder, a UUID, or
 * one of the parameter's enum values.
 */
function findOperation(api, method: string, url: string) {
  const withoutPrefix = (path) => path.replace(/^\/api\/v1/, "").split("/");
  const segments = withoutPrefix(url.split("?")[0]);
  for (const [path, operations] of Object.entries(api.paths)) {
    const operation = operations[method.toLowerCase()];
    const expected = withoutPrefix(path);
    if (!operation || expected.length !== segments.length) continue;
    const matches = (segment, index) => {
      const [, name, extension] = /^\{(\w+)\}(.*)$/.exec(expected[index]) ?? [];
      if (!name) return segment === expected[index];
      if (!segment.endsWith(extension)) return false;
      const value = segment.slice(0, segment.length - extension.length);
      if (PLACEHOLDER.test(value) || /^[\da-f-]{36}$/.test(value)) return true;
      const { schema } = findParameter(api, operation, "path", name);
      return listAlternatives(api, [schema]).some(
        (option) => option.enum?.includes(value) || option.const === value,
      );
    };
    if (segments.every(matches)) return operation;
  }
}

function checkRoute(api, method: string, url: string): string[] {
  const operation = findOperation(api, method, url);
  if (!operation) return ["there is no such route"];
  return [...new URLSearchParams(url.split("?")[1])].flatMap(([name, value]) => {
    const { schema } = findParameter(api, operation, "query", name) ?? {};
    if (!schema) return [`the parameter ${name} is unknown`];
    const options = listAlternatives(api, [schema]);
    const itemSchemas = options.map((option) => option.items ?? option);
    return value.split(",").flatMap((item) => findUnknown(api, itemSchemas, item, name));
  });
}

function checkBody(api, operation, json: string): string[] {
  const { schema } = operation.requestBody?.content["application/json"] ?? {};
  if (!schema) return ["the route takes no JSON"];
  // Replaces each placeholder with a different UUID, because the items of some lists must be unique.
  let count = 100;
  const body = JSON.parse(json, (_, value) =>
    typeof value === "string" && PLACEHOLDER.test(value)
      ? `01932b6e-7c00-7000-8000-000000000${count++}`
      : value,
  );
  const unknown = findUnknown(api, [schema], body);
  if (unknown.length > 0) return unknown;
  const [, errors] = Errors({ ...schema, components: api.components }, body);
  return errors.map(({ instancePath, message }) => `${instancePath} ${message}`.trim());
}

function checkResponse(api, operation, json: string): string[] {
  const shown = JSON.parse(json);
  const isError = "code" in shown && shown.status >= 400;
  const schemas = Object.entries(operation.responses)
    .filter(([status]) => Number(status) >= 400 === isError)
    .flatMap(([, response]) => Object.values(resolve(api, response).content ?? {}))
    .map(({ schema }) => schema);
  return schemas.length > 0 ? findUnknown(api, schemas, shown) : ["the route has none"];
}

/** Reports invalid JSON as a mistake, so that it is listed with its route. */
function checkJson(part: string, check: () => string[]): string[] {
  try {
    return check().map((mistake) => `${part}: ${mistake}`);
  } catch (error) {
    if (error.name !== "SyntaxError") throw error;
    return [`${part}: not valid JSON`];
  }
}

/**
 * Checks the API examples on a page. Returns how many routes, bodies and responses the page shows, and one line for
 * each mistake.
 */
export function checkRequests(api, page: string) {
  const result = { routes: 0, bodies: 0, responses: 0, mistakes: [] as string[] };
  const report = (method, url, mistakes) =>
    result.mistakes.push(...mistakes.map((mistake) => `${method} ${url}: ${mistake}`));
  for (const [, method, request] of page.matchAll(ROUTE)) {
    // Cuts off the JSON body that may follow a route inside the backticks.
    const [url] = request.split(' { "');
    result.routes++;
    report(method, url, checkRoute(api, method, url));
  }
  for (const [, method, url, afterRoute, response] of page.matchAll(EXAMPLE)) {
    const operation = findOperation(api, method, url);
    const body = /^ *[{[].*/ms.exec(afterRoute)?.[0];
    if (operation && body) {
      result.bodies++;
      report(
        method,
        url,
        checkJson("body", () => checkBody(api, operation, body)),
      );
    }
    if (operation && response) {
      result.responses++;
      report(
        method,
        url,
        checkJson("response", () => checkResponse(api, operation, response)),
      );
    }
  }
  return result;
}
