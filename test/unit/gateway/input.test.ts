/** Tests how the gateway builds routes and reads parameters, forms and JSON bodies. */
import { Readable } from "node:stream";
import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import Type from "typebox";
import { type AppError, InvalidInputError } from "#backbone/basics";
import { type Access, action, defineContract, type RestDef } from "#shared/contract";
import { parseJson } from "../../../services/gateway/requests/body.ts";
import { assembleParams } from "../../../services/gateway/requests/input.ts";
import { assertSafeJson } from "../../../services/gateway/requests/json-guard.ts";
import { readForm } from "../../../services/gateway/requests/multipart.ts";
import {
  buildLocation,
  buildRoutes,
  groupByPath,
  toPathPattern,
} from "../../../services/gateway/routes.ts";

const Params = {
  id: Type.String(),
  name: Type.String(),
  flag: Type.Optional(Type.Boolean()),
  size: Type.Optional(Type.Union([Type.Integer(), Type.Null()])),
};

const contract = (rests: Record<string, RestDef>, access: Access = "user") =>
  defineContract({
    service: "things",
    summary: "",
    events: {},
    consumes: [],
    actions: Object.fromEntries(
      Object.entries(rests).map(([name, rest]) => [
        name,
        action({ summary: "", access, params: Params, result: Type.Unknown(), rest }),
      ]),
    ),
  });

describe("routes", () => {
  it("assigns each parameter to exactly one of path, query and body", () => {
    const [get, patch] = buildRoutes([
      contract({
        get: { method: "GET", path: "/things/{id}" },
        patch: { method: "PATCH", path: "/things/{id}", query: ["flag"] },
      }),
    ]);
    expect(get).toMatchObject({
      inPath: ["id"],
      inQuery: ["name", "flag", "size"],
      inBody: [],
      status: 200,
    });
    expect(patch).toMatchObject({
      inPath: ["id"],
      inQuery: ["flag"],
      inBody: ["name", "size"],
    });
  });

  it.each<[string, () => unknown, string]>([
    [
      "two actions with one route",
      () =>
        buildRoutes([
          contract({
            a: { method: "GET", path: "/things/{id}" },
            b: { method: "GET", path: "/things/{name}" },
          }),
        ]),
      "declared by both things.a and things.b",
    ],
    [
      "an internal action with a route",
      () => buildRoutes([contract({ a: { method: "GET", path: "/x" } }, "internal")]),
      "internal",
    ],
    [
      "a path field that is no param",
      () => buildRoutes([contract({ a: { method: "GET", path: "/x/{nope}" } })]),
      "nope",
    ],
    [
      "a query field that is no param",
      () =>
        buildRoutes([contract({ a: { method: "POST", path: "/x", query: ["nope"] } })]),
      "nope",
    ],
  ])("rejects %s", (_, buildRoutes, message) => {
    expect(buildRoutes).toThrow(message);
  });

  it("orders literal path segments before parameters, and parameters with a suffix before bare ones", () => {
    const rest = (path: string): RestDef => ({ method: "GET", path });
    const groups = groupByPath(
      buildRoutes([
        contract({
          a: rest("/users/{id}"),
          b: rest("/users/me"),
          c: rest("/users/{id}.pdf"),
          d: rest("/users/{id}/x"),
          e: rest("/users"),
        }),
      ]),
    );
    expect(groups.map(({ path }) => path)).toEqual([
      "/users",
      "/users/me",
      "/users/{id}.pdf",
      "/users/{id}",
      "/users/{id}/x",
    ]);
    expect(toPathPattern("/users/{id}.pdf")).toBe("/users/:id.pdf");
  });

  it("builds the Location header from the result or the path, and escapes it", () => {
    expect(
      buildLocation(
        { path: "/units/{unitId}/codes", location: undefined },
        { id: "a/b" },
        { unitId: "u" },
      ),
    ).toBe("/api/v1/units/u/codes/a%2Fb");
    expect(
      buildLocation(
        { path: "/things", location: "/others/{otherId}" },
        { otherId: "o" },
        {},
      ),
    ).toBe("/api/v1/others/o");
    expect(
      buildLocation({ path: "/things", location: undefined }, {}, {}),
    ).toBeUndefined();
  });
});

describe("request parameters", () => {
  const [route] = buildRoutes([
    contract({
      patch: { method: "PATCH", path: "/things/{id}", query: ["flag", "size"] },
    }),
  ]);
  const read = (search: string, body?: unknown) =>
    assembleParams(route as never, { path: { id: "7" }, search, body });

  it("converts query strings to the schema's types, and leaves invalid values for validation", () => {
    expect(read("flag=true&size=5", { name: "x" })).toEqual({
      id: "7",
      flag: true,
      size: 5,
      name: "x",
    });
    expect(read("flag=yes&size=5x")).toEqual({ id: "7", flag: "yes", size: "5x" });
    expect(read("size=1e999")).toEqual({ id: "7", size: "1e999" });
  });

  it("decodes + as a space in free text, but keeps it in times and e-mail addresses", () => {
    const [list] = buildRoutes([
      defineContract({
        service: "things",
        summary: "",
        events: {},
        consumes: [],
        actions: {
          list: action({
            summary: "",
            access: "user",
            params: {
              q: Type.String({ format: "query" }),
              from: Type.String({ format: "date-time" }),
              email: Type.String(),
              cause: Type.String(),
            },
            result: Type.Unknown(),
            rest: { method: "GET", path: "/things" },
          }),
        },
      }),
    ]);
    const search =
      "q=wet+wall&from=2026-01-31T18:00:00+01:00&email=ann+home@example.com&cause=ai/not+found/x";
    expect(assembleParams(list as never, { path: {}, search, body: undefined })).toEqual({
      q: "wet wall",
      from: "2026-01-31T18:00:00+01:00",
      email: "ann+home@example.com",
      cause: "ai/not found/x",
    });
  });

  it("rejects a query that is not encoded in UTF-8", () => {
    expect(() => read("size=Gr%F6%DFe.pdf")).toThrow("/size must be encoded in UTF-8");
    expect(read("size=Gr%C3%B6%C3%9Fe.pdf").size).toBe("Größe.pdf");
  });

  it("never passes on a key that the route doesn't declare, for any query and body", async () => {
    const allowedKeys = ["id", "flag", "size", "name"];
    await fc.assert(
      fc.property(
        fc.webQueryParameters(),
        fc.dictionary(fc.string(), fc.jsonValue()),
        (search, body) => {
          try {
            expect(allowedKeys).toEqual(
              expect.arrayContaining(Object.keys(read(search, body))),
            );
          } catch (error) {
            expect(error).toBeInstanceOf(InvalidInputError);
          }
        },
      ),
    );
  });

  it("rejects operators, arrays, duplicate keys and __proto__ in the query", () => {
    for (const search of [
      "flag[$ne]=1",
      "flag[]=1",
      "flag=true&flag=false",
      "$where=1",
      "__proto__=1",
      "a.b=1",
      "name=x",
      "id=8",
    ]) {
      expect(() => read(search)).toThrow(InvalidInputError);
    }
  });
});

/** Returns the keys at every nesting level. */
function listKeys(value: unknown): string[] {
  const keys: string[] = [];
  JSON.stringify(value, (key, child) => {
    keys.push(key);
    return child;
  });
  return keys;
}

describe("JSON bodies", () => {
  it("accepts only a JSON object in UTF-8, with or without a byte order mark", () => {
    expect(parseJson(Buffer.from('\ufeff{"name":"Größe"}'))).toEqual({ name: "Größe" });
    expect(() => parseJson(Buffer.from('{"name":"Größe"}', "latin1"))).toThrow("UTF-8");
    expect(() => parseJson(Buffer.from('\ufeff{"name":"x"}', "utf16le"))).toThrow(
      "UTF-8",
    );
    for (const text of ["{", '"x"', "null", "5"])
      expect(() => parseJson(Buffer.from(text))).toThrow("must be a valid JSON object");
  });
});

it.each([
  ["Größe.png", "Größe.png"],
  ["=?utf-8?B?R3LDtsOfZS5wbmc=?=", "Größe.png"],
  ["Gr%C3%B6%C3%9Fe%201.png", "Größe 1.png"],
  ["50% off.png", "50% off.png"],
  ["50%FF.png", "50%FF.png"],
  ["C:\\\\fakepath\\\\a.png", "a.png"],
])('reads the uploaded file name "%s" as "%s"', async (fileName, name) => {
  const part = `Content-Disposition: form-data; name="file"; filename="${fileName}"`;
  const body = Readable.from([Buffer.from(`--b\r\n${part}\r\n\r\nx\r\n--b--\r\n`)]);
  const headers = { "content-type": "multipart/form-data; boundary=b" };
  const form = await readForm(Object.assign(body, { headers }) as never, 100);
  expect(form).toEqual({ content: Buffer.from("x"), name });
});

describe("guard against dangerous JSON keys", () => {
  it("accepts any JSON without dangerous keys", async () => {
    const isHarmless = (key: string): boolean =>
      !/^\$|\.|\0/.test(key) && !["__proto__", "constructor", "prototype"].includes(key);
    const harmless = fc
      .jsonValue({ maxDepth: 10 })
      .filter((value) => listKeys(value).every(isHarmless));
    await fc.assert(
      fc.property(harmless, (value) => expect(() => assertSafeJson(value)).not.toThrow()),
    );
  });

  it("reports each dangerous key with a JSON pointer", () => {
    const caught = (() => {
      try {
        assertSafeJson(JSON.parse('{"a":[{"$gt":1}],"b/c":{"__proto__":1}}'));
      } catch (error) {
        return error as AppError;
      }
    })();
    expect(caught?.data.errors?.map(({ path }) => path).sort()).toEqual([
      "/a/0/$gt",
      "/b~1c/__proto__",
    ]);
  });
});
