/** Tests the generated OpenAPI and AsyncAPI documents and the events page. */
import { createRequire } from "node:module";
import { describe, expect, it } from "@jest/globals";
import { Validator } from "@seriousme/openapi-schema-validator";
import Type from "typebox";
import { Compile } from "typebox/compile";
import { compileCheck } from "#backbone/contracts";
import { defineContract, event, olderVersion, versionedEvent } from "#shared/contract";
import { contracts } from "../../../services/contracts.ts";
import { buildAsyncApiDocument } from "../../../services/gateway/reference/asyncapi.ts";
import { renderEventsPage } from "../../../services/gateway/reference/events-page.ts";
import type { JsonObject } from "../../../services/gateway/reference/json-schema.ts";
import { buildOpenApiDocument } from "../../../services/gateway/reference/openapi.ts";
import { API_PREFIX, buildRoutes } from "../../../services/gateway/routes.ts";
import { things } from "../../support/gateway-domain.ts";

const validateOpenApi = async (document: JsonObject) =>
  (await new Validator().validate(structuredClone(document))) as {
    valid: boolean;
    errors?: unknown;
  };

const publisher = defineContract({
  service: "tickets",
  summary: "Publishes.",
  events: {
    "ticket.created": versionedEvent(
      [olderVersion({ ticketId: Type.String() }, (payload) => payload)],
      {
        ticketId: Type.String({ format: "uuid" }),
        note: Type.Optional(Type.String({ description: "<script>alert(1)</script>" })),
      },
    ),
    "ticket.closed": event({ ticketId: Type.String() }),
  },
  consumes: [],
  actions: {},
});
const reader = defineContract({
  service: "search",
  summary: "Reads.",
  events: {},
  consumes: ["ticket.created"],
  actions: {},
});

describe("the OpenAPI document", () => {
  const document = buildOpenApiDocument(contracts);

  it("validates against the official OpenAPI 3.1 schema", async () => {
    expect(await validateOpenApi(document)).toMatchObject({ valid: true });
    expect(await validateOpenApi(buildOpenApiDocument([things]))).toMatchObject({
      valid: true,
    });
    expect(
      await validateOpenApi({ ...document, paths: { "/x": { get: { responses: 5 } } } }),
    ).toMatchObject({
      valid: false,
    });
  });

  it("lists every route with its parameters, responses and security", () => {
    const paths = document.paths as Record<string, Record<string, JsonObject>>;
    const routes = buildRoutes(contracts);
    expect(routes.length).toBeGreaterThan(0);
    for (const route of routes) {
      const operation = paths[API_PREFIX + route.path]?.[route.method.toLowerCase()];
      expect(operation).toMatchObject({
        operationId: route.action,
        security: route.def.access === "public" ? [] : [{ bearer: [] }],
      });
      const parameters = (
        (operation?.parameters ?? []) as { name?: string; in?: string }[]
      ).filter(({ in: place }) => place !== undefined);
      expect(parameters.map(({ name, in: place }) => `${place} ${name}`)).toEqual([
        ...route.inPath.map((name) => `path ${name}`),
        ...route.inQuery.map((name) => `query ${name}`),
        ...Object.values(route.headers).map((name) => `header ${name}`),
      ]);
      expect(Object.keys(operation?.responses as object)).toEqual(
        expect.arrayContaining([String(route.status), "422", "429", "503"]),
      );
    }
  });

  it("a route's description mentions observers if they may call it", () => {
    const paths = document.paths as Record<string, Record<string, JsonObject>>;
    expect(paths[`${API_PREFIX}/ops/nodes`]?.get?.description).toBe(
      "Needs: observer or administrator.",
    );
  });

  it("says once, in its introduction, that UUIDs are not case-sensitive", () => {
    const findRule = (part: unknown) =>
      JSON.stringify(part).match(/UUIDs[^."]*case-sensitive/g);
    expect(findRule(document.info)).toHaveLength(1);
    expect(findRule(document)).toHaveLength(1);
  });

  it("a request body lists only the fields that are sent in the body", () => {
    const rename = (
      buildOpenApiDocument([things]).paths as Record<string, Record<string, JsonObject>>
    )["/api/v1/things/{id}"]?.patch;
    expect(rename?.requestBody).toEqual({
      required: true,
      content: {
        "application/json": {
          schema: {
            type: "object",
            additionalProperties: false,
            properties: { name: { type: "string" } },
            required: ["name"],
          },
          example: { name: "Lime House" },
        },
      },
    });
  });

  const operations = buildRoutes(contracts).map((route) => {
    const operation = (document.paths as Record<string, Record<string, JsonObject>>)[
      API_PREFIX + route.path
    ];
    return { route, operation: operation?.[route.method.toLowerCase()] as JsonObject };
  });
  const getJsonContent = (part: unknown) =>
    (
      part as
        | { content?: Record<string, { schema: JsonObject; example?: unknown }> }
        | undefined
    )?.content?.["application/json"];

  it("every returned resource has a named schema (otherwise add it to `schemas` in its contract)", () => {
    const { schemas } = document.components as { schemas: JsonObject };
    expect(Object.keys(schemas)).toEqual(
      expect.arrayContaining(["Problem", "Ticket", "Booking", "Message"]),
    );
    const unnamedResponses = operations.filter(({ route, operation }) => {
      const responseSchema = getJsonContent(
        (operation.responses as JsonObject)[route.status],
      )?.schema;
      return (
        responseSchema !== undefined &&
        ["id", "version"].every(
          (name) => name in ((responseSchema.properties ?? {}) as object),
        )
      );
    });
    expect(unnamedResponses.map(({ route }) => route.action)).toEqual([]);
  });

  it("the cancellation previews of a booking and of a job use the same named schema", () => {
    const schemas = operations
      .filter(({ route }) => route.path.endsWith("/cancellation-preview"))
      .map(({ operation }) => getJsonContent(operation.responses[200]).schema);
    const reference = { $ref: "#/components/schemas/CancellationPreview" };
    expect(schemas).toEqual([reference, reference]);
  });

  it("every reference to a named schema resolves, including those in lists", () => {
    const [list] = operations.filter(({ route }) => route.action === "tickets.list");
    expect(
      getJsonContent((list?.operation.responses as JsonObject | undefined)?.[200])
        ?.schema,
    ).toMatchObject({
      properties: { items: { items: { $ref: "#/components/schemas/Ticket" } } },
    });
    const { schemas } = document.components as { schemas: JsonObject };
    const referencedNames = [
      ...JSON.stringify(document).matchAll(/"#\/components\/schemas\/([^"]+)"/g),
    ].map(([, name]) => name);
    expect(
      [...new Set(referencedNames)].filter((name) => !(String(name) in schemas)),
    ).toEqual([]);
  });

  it("rejects two schemas with the same name", () => {
    const duplicateContract = {
      ...things,
      service: "others",
      actions: {},
      schemas: { Ticket: Type.Object({ id: Type.String() }) },
    };
    expect(() => buildOpenApiDocument([...contracts, duplicateContract])).toThrow(
      "others and another contract both declare a schema Ticket",
    );
  });

  it("every request body has an example that passes validation", () => {
    const bodies = operations.filter(({ operation }) =>
      getJsonContent(operation.requestBody),
    );
    expect(bodies.length).toBeGreaterThan(40);
    const invalidExamples = bodies.flatMap(
      ({ route: { action, def, inBody }, operation }) => {
        const required = ((def.params.required ?? []) as string[]).filter((name) =>
          inBody.includes(name),
        );
        const validate = compileCheck({ ...def.params, required } as typeof def.params);
        return validate(getJsonContent(operation.requestBody)?.example).map(
          ({ path, message }) => `${action}${path} ${message}`,
        );
      },
    );
    expect(invalidExamples).toEqual([]);
  });

  it("examples are realistic, and use only one of several alternative fields", () => {
    const getExample = (action: string): unknown => {
      const found = operations.find(({ route }) => route.action === action);
      return getJsonContent(found?.operation.requestBody)?.example;
    };
    expect(getExample("residency.claim")).toEqual({ code: "K7QM2-9XWPT" });
    expect(getExample("residency.createBuilding")).toEqual({
      name: "Lime House",
      address: "1 Lime Street, Berlin",
      timeZone: "Europe/Berlin",
    });
  });

  it("offers If-Match on routes that change a resource, but not on routes that create one", () => {
    const actionsWithIfMatch = operations
      .filter(({ operation }) =>
        JSON.stringify(operation.parameters).includes("/IfMatch"),
      )
      .map(({ route }) => route.action);
    expect(actionsWithIfMatch).toEqual(
      expect.arrayContaining(["tickets.update", "tickets.assign", "booking.cancel"]),
    );
    expect(actionsWithIfMatch).not.toEqual(expect.arrayContaining(["tickets.create"]));
    expect(
      actionsWithIfMatch.filter((action) =>
        /login|register|create|readAll|import/i.test(action),
      ),
    ).toEqual([]);
  });
});

describe("the AsyncAPI document", () => {
  // The official AsyncAPI schema, compiled like any other JSON schema.
  const schema = createRequire(import.meta.url)(
    "@asyncapi/specs/schemas/3.0.0-without-$id.json",
  ) as object;
  const official = Compile(schema as never);

  it("validates against the official AsyncAPI 3.0 schema, in full and for one service", () => {
    for (const document of [
      buildAsyncApiDocument(contracts),
      buildAsyncApiDocument([publisher, reader]),
      buildAsyncApiDocument([publisher, reader], "search"),
    ])
      expect(official.Check(document)).toBe(true);
    expect(
      official.Check({
        ...buildAsyncApiDocument([publisher]),
        operations: { x: { action: "shout", channel: {} } },
      }),
    ).toBe(false);
  });

  it("lists a message per event version, and an operation per sender and receiver", () => {
    const document = buildAsyncApiDocument([publisher, reader]);
    expect(Object.keys((document.components as { messages: object }).messages)).toEqual([
      "ticket.closed.v1",
      "ticket.created.v1",
      "ticket.created.v2",
    ]);
    expect(Object.keys(document.operations as object)).toEqual([
      "tickets.send.ticket.closed",
      "tickets.send.ticket.created",
      "search.receive.ticket.created",
    ]);
  });

  it("names the vhost at the server and at every channel", () => {
    const document = buildAsyncApiDocument([publisher], undefined, "/");
    expect(document.servers).toMatchObject({ broker: { pathname: "/%2F" } });
    expect(
      JSON.stringify(buildAsyncApiDocument([publisher])).match(/"vhost":"[^"]*"/g),
    ).toEqual(['"vhost":"events"', '"vhost":"events"']);
  });

  it("every envelope, payload and nested object has its own named schema", () => {
    const { messages, schemas } = buildAsyncApiDocument(contracts).components as {
      messages: Record<string, { payload: { $ref: string } }>;
      schemas: Record<string, { properties: object }>;
    };
    const envelopes = Object.values(messages).map(({ payload }) => payload.$ref);
    expect(new Set(envelopes).size).toBe(envelopes.length);
    expect(messages["ticket.created.v1"]?.payload.$ref).toBe(
      "#/components/schemas/TicketCreatedV1",
    );
    expect(schemas.AiModerationResultV2Payload?.properties).toMatchObject({
      subject: { $ref: "#/components/schemas/AiModerationResultV2PayloadSubject" },
    });
    const withInlineObjects = Object.entries(schemas).filter(([, { properties }]) =>
      JSON.stringify(properties).includes('"properties":'),
    );
    expect(withInlineObjects).toEqual([]);
  });

  it("every $ref resolves", () => {
    const document = buildAsyncApiDocument([publisher, reader], "search");
    const references = [
      ...JSON.stringify(document).matchAll(/"\$ref":"#\/([^"]+)"/g),
    ].map((match) => match[1] as string);
    expect(references.length).toBeGreaterThan(0);
    for (const reference of references) {
      const target = reference
        .split("/")
        .reduce<unknown>(
          (place, step) => (place as Record<string, unknown> | undefined)?.[step],
          document,
        );
      expect([reference, target]).toEqual([reference, expect.anything()]);
    }
  });

  it("the document for one service contains only the events that it publishes or consumes", () => {
    expect(
      Object.keys(
        buildAsyncApiDocument([publisher, reader], "search").channels as object,
      ),
    ).toEqual(["ticket.created"]);
    expect(
      Object.keys(
        buildAsyncApiDocument([publisher, reader], "search").operations as object,
      ),
    ).toEqual(["search.receive.ticket.created"]);
  });
});

describe("the events page", () => {
  it("shows owner, consumers, versions, schema and an example, escaped and without an inline script", () => {
    const page = renderEventsPage([publisher, reader]);
    expect(page).toContain("Published by tickets. Consumed by search.");
    expect(page).toContain("v2, current");
    expect(page).toContain("v1, older, still accepted");
    expect(page).toContain("&quot;eventType&quot;: &quot;ticket.created&quot;");
    expect(page).toContain("&lt;script&gt;alert(1)");
    expect(page).not.toMatch(
      /<script(?! src="\/docs\/assets\/events.js")|style=|\son\w+=/,
    );
  });
});

it("the OpenAPI document declares array query parameters as comma-separated", () => {
  const { paths } = buildOpenApiDocument(contracts) as unknown as {
    paths: Record<
      string,
      { get: { parameters: { name?: string; explode?: boolean }[] } }
    >;
  };
  const getExplode = (path: string, name: string) =>
    paths[`${API_PREFIX}${path}`]?.get.parameters.find(
      (parameter) => parameter.name === name,
    )?.explode;
  expect(getExplode("/tickets", "status")).toBe(false);
  expect(getExplode("/invoices", "status")).toBe(false);
  expect(getExplode("/tickets", "limit")).toBeUndefined();
});
