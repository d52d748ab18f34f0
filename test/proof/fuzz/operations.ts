/**
 * Reads the operations of an OpenAPI 3.1 document, resolves their references, and compiles validators for their
 * schemas.
 */
import type { TSchema } from "typebox";
import { compileValidator } from "#backbone/contracts";
import type { Check } from "../../../mixins/base/contracts/schema/schema.ts";

export interface Schema {
  type?: string | string[];
  enum?: unknown[];
  const?: unknown;
  anyOf?: Schema[];
  oneOf?: Schema[];
  format?: string;
  pattern?: string;
  minLength?: number;
  maxLength?: number;
  minimum?: number;
  maximum?: number;
  exclusiveMinimum?: number;
  multipleOf?: number;
  minItems?: number;
  maxItems?: number;
  uniqueItems?: boolean;
  items?: Schema;
  properties?: Record<string, Schema>;
  required?: string[];
  additionalProperties?: boolean | Schema;
  patternProperties?: Record<string, Schema>;
}

export interface Parameter {
  name: string;
  in: "path" | "query" | "header";
  required: boolean;
  schema: Schema;
}

/** Maps each content type to its schema and the compiled validator for that schema. */
export type Content = ReadonlyMap<string, { schema: Schema; check: Check }>;

export interface Operation {
  id: string;
  method: string;
  /** The path template, such as `/api/v1/tickets/{id}`. */
  path: string;
  secured: boolean;
  parameters: readonly Parameter[];
  body: { required: boolean; content: Content } | undefined;
  /** Maps each status to its allowed content. An empty map means no body. */
  responses: ReadonlyMap<number, Content>;
}

interface RawOperation {
  operationId: string;
  security?: unknown[];
  parameters?: Parameter[];
  requestBody?: { required?: boolean; content: Record<string, { schema: Schema }> };
  responses: Record<string, { content?: Record<string, { schema: Schema }> }>;
}
export interface OpenApiDocument {
  paths: Record<string, Record<string, unknown>>;
}

export function parseAllOperations(document: OpenApiDocument): Operation[] {
  return Object.entries(document.paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, raw]) =>
      toOperation(path, method.toUpperCase(), resolveRefs(raw, document) as RawOperation),
    ),
  );
}

/** Returns the document's operations without the event streams, whose responses never end and so can't be checked. */
export function parseOperations(document: OpenApiDocument): Operation[] {
  return parseAllOperations(document).filter(
    ({ responses }) => !responses.get(200)?.has("text/event-stream"),
  );
}

function toOperation(path: string, method: string, raw: RawOperation): Operation {
  const { operationId, security = [], parameters = [], requestBody, responses } = raw;
  return {
    id: operationId,
    method,
    path,
    secured: security.length > 0,
    parameters,
    body: requestBody && {
      required: requestBody.required ?? false,
      content: compileContent(requestBody.content),
    },
    responses: new Map(
      Object.entries(responses).map(([status, { content }]) => [
        Number(status),
        compileContent(content),
      ]),
    ),
  };
}

/**
 * Compiles a validator with the rules of the product's input validation, which also accepts text that is not yet
 * normalized.
 */
function compileCheck(schema: TSchema): Check {
  const validate = compileValidator(schema);
  return (value) => validate(value).errors;
}

const compileContent = (content: Record<string, { schema: Schema }> = {}): Content =>
  new Map(
    Object.entries(content).map(([type, { schema }]) => [
      type,
      { schema, check: compileCheck(schema as TSchema) },
    ]),
  );

/**
 * Returns a copy of `node` in which each `$ref` is replaced by its target. It doesn't detect cycles, because our
 * documents have none.
 */
function resolveRefs(node: unknown, document: object): unknown {
  if (Array.isArray(node)) return node.map((item) => resolveRefs(item, document));
  if (typeof node !== "object" || node === null) return node;
  const { $ref: reference } = node as { $ref?: unknown };
  if (typeof reference === "string")
    return resolveRefs(lookUp(reference, document), document);
  return Object.fromEntries(
    Object.entries(node).map(([key, value]) => [key, resolveRefs(value, document)]),
  );
}

function lookUp(reference: string, document: object): unknown {
  const segments = reference.replace(/^#\//, "").split("/");
  return segments.reduce<unknown>(
    (node, segment) => (node as Record<string, unknown>)[segment],
    document,
  );
}
