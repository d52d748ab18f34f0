/** The OpenAPI 3.1 document of the REST API, generated from the schemas that validate requests. */
import type { Access, Contract } from "#shared/contract";
import {
  API_PREFIX,
  buildRoutes,
  isVersioned,
  type Route,
  supportsIdempotencyKey,
  supportsIfMatch,
} from "../routes.ts";
import { buildComponents, type Components } from "./components.ts";
import { buildExample } from "./example.ts";
import { type Json, type JsonObject, omitUndefined, plainSchema } from "./json-schema.ts";
import {
  buildProblemResponses,
  HEADER_PARAMETERS,
  HEALTH_PATHS,
  PROBLEM_SCHEMA,
} from "./openapi-fixed.ts";

const FILE_TYPE = "application/octet-stream";
const JSON_TYPE = "application/json";
const ETAG: JsonObject = {
  ETag: { description: "The version in quotes.", schema: { type: "string" } },
};
const METHODS_WITH_BODY = new Set(["POST", "PUT", "PATCH"]);

export function buildOpenApiDocument(contracts: readonly Contract[]): JsonObject {
  const routes = buildRoutes(contracts);
  const components = buildComponents(contracts);
  const paths: Record<string, Record<string, Json>> = { ...HEALTH_PATHS };
  for (const route of routes) {
    const path = API_PREFIX + route.path;
    paths[path] = {
      ...paths[path],
      [route.method.toLowerCase()]: buildOperation(route, components),
    };
  }
  return {
    openapi: "3.1.0",
    info: {
      title: "Residents",
      version: "1",
      description:
        "Lists use cursors for paging. Errors are problem+json (RFC 9457) with a fixed `code` and the `requestId`. " +
        "Send a resource's ETag in `If-Match` to change it only if it still has that version. " +
        "UUIDs are not case-sensitive, even as part of a longer id such as that of a dead letter.",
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
      schemas: { Problem: PROBLEM_SCHEMA, ...components.schemas },
      responses: buildProblemResponses(),
    },
  };
}

function buildOperation(route: Route, components: Components): JsonObject {
  const { def } = route;
  const isPublic = def.access === "public";
  return omitUndefined({
    operationId: route.action,
    summary: def.summary,
    description: isPublic ? undefined : `Needs: ${ACCESS_DESCRIPTIONS[def.access]}.`,
    tags: [route.service],
    security: isPublic ? [] : [{ bearer: [] }],
    parameters: buildParameters(route),
    requestBody: buildRequestBody(route, components),
    responses: {
      [route.status]: buildSuccessResponse(route, components),
      ...(route.status === 201 &&
        route.inQuery.includes("dryRun") && {
          200: buildSuccessResponse({ ...route, status: 200 }, components),
        }),
      ...(supportsRanges(route) && {
        206: {
          ...buildSuccessResponse(route, components),
          description: "The part that `Range` asks for",
        },
      }),
      ...(sendsNotModified(route) && { 304: NOT_MODIFIED }),
      ...Object.fromEntries(
        listErrorStatuses(route).map((status) => [
          status,
          { $ref: `#/components/responses/${status}` },
        ]),
      ),
    },
  });
}

const ACCESS_DESCRIPTIONS: Readonly<Record<Access, string>> = {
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

function buildParameters(route: Route): Json[] {
  const { def, inPath, inQuery } = route;
  const required = new Set(def.params.required as readonly string[] | undefined);
  const buildParameter =
    (location: "path" | "query") =>
    (name: string): Json => {
      const { description, ...schema } = plainSchema(
        def.params.properties[name] as object,
      );
      return omitUndefined({
        name,
        in: location,
        required: location === "path" || required.has(name),
        // Makes clients send a list as `a=1,2`. OpenAPI's default is `a=1&a=2`, which the gateway rejects.
        explode: isList(schema) ? false : undefined,
        description,
        schema,
      });
    };
  const headers = ["RequestId"];
  if (route.eventStream === "changes") headers.push("LastEventId");
  if (sendsNotModified(route)) headers.push("IfNoneMatch");
  if (supportsIfMatch(route)) headers.push("IfMatch");
  if (supportsIdempotencyKey(route)) headers.push("IdempotencyKey");
  if (def.rest?.session) headers.push("RefreshTokenIn");
  const sharedHeaders = headers.map(
    (name): Json => ({ $ref: `#/components/parameters/${name}` }),
  );
  const routeHeaders = Object.entries(route.headers).map(([field, name]): Json => {
    const { description, ...schema } = plainSchema(
      def.params.properties[field] as object,
    );
    return omitUndefined({
      name,
      in: "header",
      required: required.has(field),
      description,
      schema,
    });
  });
  return [
    ...inPath.map(buildParameter("path")),
    ...inQuery.map(buildParameter("query")),
    ...routeHeaders,
    ...sharedHeaders,
  ];
}

function buildRequestBody(
  { def, inBody, textBody, upload }: Route,
  { withRefs }: Components,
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
  const requiredInBody = required.filter((name) => inBody.includes(name));
  const schema = omitUndefined({
    ...rest,
    properties: Object.fromEntries(
      inBody.map((name) => [name, properties[name] as Json]),
    ),
    required: requiredInBody.length > 0 ? requiredInBody : undefined,
  });
  // A route reads a JSON body as raw text in order to verify the sender's signature, as for a payment provider's
  // webhook. The sender defines the content of such a body, so the schema allows any object.
  if (textBody?.types.includes(JSON_TYPE))
    return {
      required: true,
      content: { [JSON_TYPE]: { schema: { type: "object" }, example: {} } },
    };
  const textContent =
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
  const jsonContent = { schema: withRefs(schema), example: buildExampleBody(schema) };
  return {
    required: requiredInBody.length > 0,
    content: { [JSON_TYPE]: jsonContent, ...textContent },
  };
}

/**
 * Returns an example body with all required fields, or with the first field if none is required. Other optional fields
 * are left out, because they often exclude each other.
 */
function buildExampleBody(schema: JsonObject): Json {
  const { properties = {}, required } = schema as {
    properties?: JsonObject;
    required?: string[];
  };
  if (schema.examples !== undefined) return buildExample(schema);
  const fieldNames = required ?? Object.keys(properties).slice(0, 1);
  return Object.fromEntries(
    fieldNames.map((name) => [name, buildExample(properties[name] as JsonObject, name)]),
  );
}

/**
 * Returns true if the route supports the `Range` header. Such routes serve stored files, and declare the error status
 * 416.
 */
const supportsRanges = ({ def }: Route): boolean =>
  def.rest?.problems?.includes(416) ?? false;

/**
 * Returns true if the route can respond with 304. That needs an ETag, which versioned resources and stored files have.
 */
const sendsNotModified = (route: Route): boolean =>
  route.method === "GET" && (isVersioned(route) || supportsRanges(route));

const NOT_MODIFIED: JsonObject = {
  description: "The client already has this version",
  headers: ETAG,
};

const STREAM_DESCRIPTIONS = {
  changes:
    "The response stays open. The `data` of each event is a StreamEvent; its `id` identifies the position for resuming.",
  overview:
    "The response stays open. Between the events `ready` and `end`, each event has the name of one part of the overview. Its `data` is `{ value }`, or `{ problem }` if that part can't be read.",
};

function buildSuccessResponse(route: Route, { withRefs }: Components): JsonObject {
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
        "The number of entries that were left out because the file reached its limit. The header is absent if the file is complete.",
      schema: { type: "integer" },
    };
  if (download)
    return {
      description: "The file",
      headers,
      // Any media type is possible, because the response has the type that was detected for the file.
      content: { "*/*": { schema: { type: "string", format: "binary" } } },
    };
  if (eventStream)
    return {
      description: STREAM_DESCRIPTIONS[eventStream],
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
  return omitUndefined({
    description,
    headers,
    content:
      status === 204 ? undefined : { [JSON_TYPE]: { schema: withRefs(def.result) } },
  });
}

/** Returns all error statuses that the route can respond with. */
function listErrorStatuses({ def, method, inPath, inQuery, upload }: Route): number[] {
  const takesBody = METHODS_WITH_BODY.has(method);
  const urlParamCount = inPath.length + inQuery.length;
  return [
    ...new Set([
      ...(def.rest?.problems ?? []),
      400,
      422,
      429,
      500,
      503,
      ...(def.access === "public" ? [] : [401, 403]),
      // 404 is possible if the URL names an object. It is also possible on any route with a login, because an access
      // token stays valid for a short time after its account is deleted.
      ...(urlParamCount > 0 || def.access !== "public" ? [404] : []),
      ...(takesBody || upload ? [413, 415] : []),
      ...(method === "GET" ? [] : [409, 412]),
    ]),
  ].sort((a, b) => a - b);
}
