/** The OpenAPI 3.1 document of the REST API, generated from the schemas that validate requests. */
import type { Access, Contract } from "#shared/contract";
import {
  API_PREFIX,
  honoursIfMatch,
  isKeyed,
  isVersioned,
  type Route,
  routesOf,
} from "../routes.ts";
import { type Components, componentsOf } from "./components.ts";
import { exampleOf } from "./example.ts";
import { defined, type Json, type JsonObject, plainSchema } from "./json-schema.ts";
import { HEADER_PARAMETERS, HEALTH, PROBLEM, problemResponses } from "./openapi-fixed.ts";

const FILE_TYPE = "application/octet-stream";
const JSON_TYPE = "application/json";
const ETAG: JsonObject = {
  ETag: { description: "The version in quotes.", schema: { type: "string" } },
};
const COMMANDS = new Set(["POST", "PUT", "PATCH"]);

export function openApi(contracts: readonly Contract[]): JsonObject {
  const routes = routesOf(contracts);
  const components = componentsOf(contracts);
  const paths: Record<string, Record<string, Json>> = { ...HEALTH };
  for (const route of routes) {
    const path = API_PREFIX + route.path;
    paths[path] = {
      ...paths[path],
      [route.method.toLowerCase()]: operation(route, components),
    };
  }
  return {
    openapi: "3.1.0",
    info: {
      title: "Residents",
      version: "1",
      description:
        "Lists use cursors for paging. Errors are problem+json (RFC 9457) with a fixed `code` and the `requestId`. " +
        "Send a resource's ETag in `If-Match` to change it only if it still has that version.",
    },
    servers: [{ url: "/" }],
    tags: [...new Set(["health", ...routes.map((route) => route.service)])].map(
      (name) => ({ name }),
    ),
    paths,
    components: {
      securitySchemes: {
        bearer: { type: "http", scheme: "bearer", bearerFormat: "JWT" },
      },
      parameters: HEADER_PARAMETERS,
      schemas: { Problem: PROBLEM, ...components.schemas },
      responses: problemResponses(),
    },
  };
}

function operation(route: Route, components: Components): JsonObject {
  const { def } = route;
  const open = def.access === "public";
  return defined({
    operationId: route.action,
    summary: def.summary,
    description: open ? undefined : `Needs: ${ACCESS[def.access]}.`,
    tags: [route.service],
    security: open ? [] : [{ bearer: [] }],
    parameters: parameters(route),
    requestBody: requestBody(route, components),
    responses: {
      [route.status]: success(route, components),
      ...(route.status === 201 &&
        route.inQuery.includes("dryRun") && {
          200: success({ ...route, status: 200 }, components),
        }),
      ...(sendsParts(route) && {
        206: {
          ...success(route, components),
          description: "The part that `Range` asks for",
        },
      }),
      ...(sendsNotModified(route) && { 304: NOT_MODIFIED }),
      ...Object.fromEntries(
        problemsOf(route).map((status) => [
          status,
          { $ref: `#/components/responses/${status}` },
        ]),
      ),
    },
  });
}

const ACCESS: Readonly<Record<Access, string>> = {
  public: "nothing",
  user: "a logged-in account",
  staff: "staff or manager of a building, or administrator",
  manager: "manager of a building, or administrator",
  observer: "observer or administrator",
  admin: "administrator",
  internal: "another service",
};

const isList = ({ type, anyOf }: { type?: unknown; anyOf?: unknown }): boolean =>
  type === "array" || (Array.isArray(anyOf) && anyOf.some(isList));

function parameters(route: Route): Json[] {
  const { def, inPath, inQuery } = route;
  const required = new Set(def.params.required as readonly string[] | undefined);
  const parameter =
    (place: "path" | "query") =>
    (name: string): Json => {
      const { description, ...schema } = plainSchema(
        def.params.properties[name] as object,
      );
      return defined({
        name,
        in: place,
        required: place === "path" || required.has(name),
        // By default a list would repeat its name, which the gateway refuses.
        explode: isList(schema) ? false : undefined,
        description,
        schema,
      });
    };
  const headers = ["RequestId"];
  if (route.eventStream === "changes") headers.push("LastEventId");
  if (sendsNotModified(route)) headers.push("IfNoneMatch");
  if (honoursIfMatch(route)) headers.push("IfMatch");
  if (isKeyed(route)) headers.push("IdempotencyKey");
  if (def.rest?.session) headers.push("RefreshTokenIn");
  const shared = headers.map(
    (name): Json => ({ $ref: `#/components/parameters/${name}` }),
  );
  const own = Object.entries(route.headers).map(([field, name]): Json => {
    const { description, ...schema } = plainSchema(
      def.params.properties[field] as object,
    );
    return defined({
      name,
      in: "header",
      required: required.has(field),
      description,
      schema,
    });
  });
  return [
    ...inPath.map(parameter("path")),
    ...inQuery.map(parameter("query")),
    ...own,
    ...shared,
  ];
}

function requestBody(
  { def, inBody, textBody, upload }: Route,
  { refer }: Components,
): JsonObject | undefined {
  if (upload)
    return {
      required: true,
      content: { [FILE_TYPE]: { schema: { type: "string", format: "binary" } } },
    };
  if (inBody.length === 0 && !textBody) return undefined;
  const {
    properties = {},
    required = [],
    ...rest
  } = plainSchema(def.params) as {
    properties?: JsonObject;
    required?: string[];
  } & JsonObject;
  const needed = required.filter((name) => inBody.includes(name));
  const schema = defined({
    ...rest,
    properties: Object.fromEntries(
      inBody.map((name) => [name, properties[name] as Json]),
    ),
    required: needed.length > 0 ? needed : undefined,
  });
  // The signer determines the content of a signed body.
  if (textBody?.types.includes(JSON_TYPE))
    return {
      required: true,
      content: { [JSON_TYPE]: { schema: { type: "object" }, example: {} } },
    };
  const text =
    textBody &&
    Object.fromEntries(
      textBody.types.map((type) => [
        type,
        {
          schema: {
            type: "string",
            ...(type.endsWith(".sheet") && { format: "binary" }),
          },
        },
      ]),
    );
  const json = { schema: refer(schema), example: exampleBody(schema) };
  return { required: needed.length > 0, content: { [JSON_TYPE]: json, ...text } };
}

/**
 * Example with all required fields, or with the first field if none is required, because optional fields often exclude
 * each other.
 */
function exampleBody(schema: JsonObject): Json {
  const { properties = {}, required } = schema as {
    properties?: JsonObject;
    required?: string[];
  };
  if (schema.examples !== undefined) return exampleOf(schema);
  const shown = required ?? Object.keys(properties).slice(0, 1);
  return Object.fromEntries(
    shown.map((name) => [name, exampleOf(properties[name] as JsonObject, name)]),
  );
}

/** A route that can refuse a range serves stored files, whole or in parts. */
const sendsParts = ({ def }: Route): boolean =>
  def.rest?.problems?.includes(416) ?? false;

/** `If-None-Match` requires an ETag, which versioned results and stored files have. */
const sendsNotModified = (route: Route): boolean =>
  route.method === "GET" && (isVersioned(route) || sendsParts(route));

const NOT_MODIFIED: JsonObject = {
  description: "The client already has this version",
  headers: ETAG,
};

const STREAMS = {
  changes:
    "The response stays open. The `data` of each event is a StreamEvent; its `id` identifies the position for resuming.",
  overview:
    "The response stays open. Between `ready` and `end`, each event is named after a part. Its `data` is `{ value }`, or `{ problem }` if that part can't be read.",
};

function success(route: Route, { refer }: Components): JsonObject {
  const { def, status, file, page, download, eventStream } = route;
  const headers: JsonObject = { "X-Request-Id": { schema: { type: "string" } } };
  if (status === 201)
    headers.Location = {
      description: "Path of the created resource.",
      schema: { type: "string" },
    };
  if (download || file)
    headers["Omitted-Count"] = {
      description:
        "The number of entries beyond the file's limit. Absent: it is complete.",
      schema: { type: "integer" },
    };
  if (download)
    return {
      description: "The file",
      headers,
      // The detected media type.
      content: { "*/*": { schema: { type: "string", format: "binary" } } },
    };
  if (eventStream)
    return {
      description: STREAMS[eventStream],
      headers,
      content: { "text/event-stream": { schema: { type: "string" } } },
    };
  if (page)
    return {
      description: "A page",
      headers,
      content: { "text/html": { schema: { type: "string" } } },
    };
  if (file)
    return {
      description: "OK",
      headers,
      content: { [file.type]: { schema: { type: "string" } } },
    };
  if (isVersioned(route)) Object.assign(headers, ETAG);
  const description =
    status === 201
      ? "Created"
      : status === 202
        ? "Accepted"
        : status === 204
          ? "Done"
          : "OK";
  return defined({
    description,
    headers,
    content: status === 204 ? undefined : { [JSON_TYPE]: { schema: refer(def.result) } },
  });
}

/** All error statuses that this kind of route can return. */
function problemsOf({ def, method, inPath, inQuery, upload }: Route): number[] {
  const takesBody = COMMANDS.has(method);
  const named = inPath.length + inQuery.length;
  return [
    ...new Set([
      ...(def.rest?.problems ?? []),
      400,
      422,
      429,
      500,
      503,
      ...(def.access === "public" ? [] : [401, 403]),
      // 404 if the object in the request does not exist, or the caller: tokens briefly outlive a deleted account.
      ...(named > 0 || def.access !== "public" ? [404] : []),
      ...(takesBody || upload ? [413, 415] : []),
      ...(method === "GET" ? [] : [409, 412]),
    ]),
  ].sort((a, b) => a - b);
}
