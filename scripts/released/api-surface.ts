/**
 * Describes the routes in the OpenAPI document and the events in the AsyncAPI document, for the comparison with earlier
 * releases.
 */

import type { JsonObject } from "../../services/gateway/reference/json-schema.ts";
import type { Schema } from "./compatibility.ts";
import {
  mapValues,
  objectSchema,
  type Surface,
  type SurfaceEntry,
  stripDocumentation,
} from "./surface.ts";

type Schemas = Record<string, { schema: Schema }>;

interface Operation {
  operationId: string;
  security: unknown[];
  parameters?: { name: string; in: string; required: boolean; schema: Schema }[];
  requestBody?: { required: boolean; content: Schemas };
  responses: Record<string, { headers?: Schemas; content?: Schemas }>;
}

interface OpenApi {
  paths: Record<string, Record<string, Operation>>;
  components: { schemas: Record<string, Schema> };
}

interface Channel {
  address: string;
  messages: Record<string, { contentType: string; headers: Schema; payload: Schema }>;
  bindings: { amqp: { exchange: { name: string } } };
}

/**
 * Returns the document with each `$ref` replaced by its target, so that moving a schema into a named component doesn't
 * count as a change.
 */
function resolveReferences<T>(document: JsonObject): T {
  const targets = new Map<string, unknown>();
  const follow = (reference: string): unknown => {
    const steps = reference.split("/").slice(1);
    if (!targets.has(reference))
      targets.set(
        reference,
        walk(steps.reduce((node, step) => node[step] as JsonObject, document)),
      );
    return targets.get(reference);
  };
  const walk = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(walk);
    if (typeof value !== "object" || value === null) return value;
    return "$ref" in value
      ? follow(String(value.$ref))
      : mapValues(value as Schema, walk);
  };
  return walk(document) as T;
}

const extractSchemas = (parts: Schemas = {}): Record<string, Schema> =>
  mapValues(parts, ({ schema }) => stripDocumentation(schema));

function describeRoute(operation: Operation): SurfaceEntry {
  const { operationId, security, parameters = [], requestBody, responses } = operation;
  const parts = parameters.map((parameter) => ({
    ...parameter,
    name: `${parameter.in} ${parameter.name}`,
  }));
  if (requestBody) {
    const { required, content } = requestBody;
    parts.push({
      name: "body",
      in: "",
      required,
      schema: objectSchema(extractSchemas(content)),
    });
  }
  // Only successful responses are recorded, because removing an error response can't break an application. The body
  // that all errors share is recorded once, as the entry `answer Problem`.
  const successes = Object.entries(responses).filter(([status]) => Number(status) < 400);
  return {
    fixed: { operationId, ...(security.length === 0 && { public: true }) },
    takes: objectSchema(
      Object.fromEntries(
        parts.map(({ name, schema }) => [name, stripDocumentation(schema)]),
      ),
      parts.filter(({ required }) => required).map(({ name }) => name),
    ),
    gives: objectSchema(
      mapValues(Object.fromEntries(successes), ({ headers, content }) =>
        objectSchema({ ...extractSchemas(headers), ...extractSchemas(content) }),
      ),
    ),
  };
}

export function buildOpenApiSurface(document: JsonObject): Surface {
  const { paths, components } = resolveReferences<OpenApi>(document);
  const routes = Object.entries(paths).flatMap(([path, operations]) =>
    Object.entries(operations).map(([method, operation]) => [
      `route ${method.toUpperCase()} ${path}`,
      describeRoute(operation),
    ]),
  );
  return {
    ...Object.fromEntries(routes),
    "answer Problem": { gives: stripDocumentation(components.schemas.Problem ?? {}) },
    // The names of the schemas are recorded too, because generated clients use them as the names of their types.
    "document OpenAPI": { has: { schemas: Object.keys(components.schemas) } },
  };
}

export function buildAsyncApiSurface(document: JsonObject): Surface {
  const { channels } = resolveReferences<{ channels: Record<string, Channel> }>(document);
  return Object.fromEntries(
    Object.entries(channels).flatMap(([type, { address, messages, bindings }]) =>
      Object.entries(messages).map(([version, { contentType, headers, payload }]) => [
        `event ${type} ${version}`,
        {
          fixed: { address, exchange: bindings.amqp.exchange.name, contentType },
          gives: stripDocumentation(headers),
          exchanges: stripDocumentation(payload),
        },
      ]),
    ),
  );
}
