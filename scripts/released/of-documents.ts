/** What the OpenAPI and AsyncAPI documents offer. */

import type { JsonObject } from "../../services/gateway/reference/json-schema.ts";
import type { Schema } from "./compatibility.ts";
import { bare, mapValues, type Offer, objectOf, type Surface } from "./offer.ts";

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

/** Replaces references by their targets, so that giving a schema a name changes nothing. */
function resolved<T>(document: JsonObject): T {
  const targets = new Map<string, unknown>();
  const follow = (reference: string): unknown => {
    const steps = reference.split("/").slice(1);
    if (!targets.has(reference))
      targets.set(
        reference,
        walk(steps.reduce((at, step) => at[step] as JsonObject, document)),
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

const schemasOf = (parts: Schemas = {}): Record<string, Schema> =>
  mapValues(parts, ({ schema }) => bare(schema));

function routeOffer(operation: Operation): Offer {
  const { operationId, security, parameters = [], requestBody, responses } = operation;
  const parts = parameters.map((one) => ({ ...one, name: `${one.in} ${one.name}` }));
  if (requestBody) {
    const { required, content } = requestBody;
    parts.push({ name: "body", in: "", required, schema: objectOf(schemasOf(content)) });
  }
  // An error that no longer occurs breaks nothing. All errors have the one form of `answer Problem`.
  const successes = Object.entries(responses).filter(([status]) => Number(status) < 400);
  return {
    fixed: { operationId, ...(security.length === 0 && { public: true }) },
    takes: objectOf(
      Object.fromEntries(parts.map(({ name, schema }) => [name, bare(schema)])),
      parts.filter(({ required }) => required).map(({ name }) => name),
    ),
    gives: objectOf(
      mapValues(Object.fromEntries(successes), ({ headers, content }) =>
        objectOf({ ...schemasOf(headers), ...schemasOf(content) }),
      ),
    ),
  };
}

export function openApiSurface(document: JsonObject): Surface {
  const { paths, components } = resolved<OpenApi>(document);
  const routes = Object.entries(paths).flatMap(([path, operations]) =>
    Object.entries(operations).map(([method, operation]) => [
      `route ${method.toUpperCase()} ${path}`,
      routeOffer(operation),
    ]),
  );
  return {
    ...Object.fromEntries(routes),
    "answer Problem": { gives: bare(components.schemas.Problem ?? {}) },
    // Generated clients name their types after them.
    "document OpenAPI": { has: { schemas: Object.keys(components.schemas) } },
  };
}

export function asyncApiSurface(document: JsonObject): Surface {
  const { channels } = resolved<{ channels: Record<string, Channel> }>(document);
  return Object.fromEntries(
    Object.entries(channels).flatMap(([type, { address, messages, bindings }]) =>
      Object.entries(messages).map(([version, { contentType, headers, payload }]) => [
        `event ${type} ${version}`,
        {
          fixed: { address, exchange: bindings.amqp.exchange.name, contentType },
          gives: bare(headers),
          exchanges: bare(payload),
        },
      ]),
    ),
  );
}
