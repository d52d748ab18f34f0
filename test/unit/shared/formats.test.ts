/** Tests how the schemas' string formats normalise input, and their error messages. */
import { describe, expect, it } from "@jest/globals";
import Type, { type TSchema } from "typebox";
import { newId } from "#backbone/basics";
import { compileValidator } from "#backbone/contracts";
import { decode } from "#backbone/operations";
import { createRegistry } from "#shared/domain/registry";
import { Email, Id, line, nullable, patterned, reference, text } from "#shared/fields";
import { checkPhone } from "#shared/formats/phone";
import { readEventMeta } from "../../../mixins/base/amqp/message.ts";
import { FORMATS } from "../../../mixins/base/contracts/schema/formats.ts";
import { contracts } from "../../../services/contracts.ts";
import { readEnv } from "../../../services/settings.ts";

const ID = "01932b6e-7c00-7abc-8def-00000000000a";
const UPPERCASE_ID = ID.toUpperCase();
const canonical = (format: string, input: string): string =>
  FORMATS[format]?.canonical?.(input) ?? input;
const findProblem = (format: string, input: string): string | undefined =>
  FORMATS[format]?.fault(canonical(format, input));

describe("normalisation of formats", () => {
  it.each<[format: string, sent: string, kept: string]>([
    ["uuid", UPPERCASE_ID, ID],
    ["reference", `community:${UPPERCASE_ID}`, `community:${ID}`],
    ["reference", "My-Request", "My-Request"],
    ["email", " Ann@Example.COM ", "ann@example.com"],
    ["email", "ann＠example．com", "ann@example.com"],
    ["email", "\u2060ann@example.com\u200b", "ann@example.com"],
    ["email", "ann@MÜNCHEN.de", "ann@xn--mnchen-3ya.de"],
    ["email", "ann@xn--mnchen-3ya.de", "ann@xn--mnchen-3ya.de"],
    ["email", "ann@пошта.укр", "ann@xn--80a1acn3a.xn--j1amh"],
    ["time-zone", "europe/berlin", "Europe/Berlin"],
    ["time-zone", "AMERICA/ARGENTINA/BUENOS_AIRES", "America/Argentina/Buenos_Aires"],
    ["time-zone", "asia/kolkata", "Asia/Kolkata"],
    ["time-zone", "asia/calcutta", "Asia/Calcutta"],
    ["time-zone", "Europe/Kyiv", "Europe/Kyiv"],
    ["time-zone", "utc", "UTC"],
    ["time-zone", "etc/utc", "Etc/UTC"],
    ["locale", "DE-at", "de-AT"],
    ["locale", "zh-hant-tw", "zh-Hant-TW"],
    ["locale", "uk", "uk"],
    ["password", "Schlu\u0308ssel\u00a0\u3000ﬁx", "Schlüssel  fix"],
    ["base64url", "+/+/AA==", "-_-_AA"],
    ["base64url", "-_-_AA", "-_-_AA"],
    ["line", " Ka\u0308fig\u00a0", "Käfig"],
    ["postal-address", " Ka\u0308fig\u00a0", "Käfig"],
    ["postal-address", "Weg 1 \r\n\n10115 Berlin", "Weg 1\n10115 Berlin"],
    ["file-name", " a.png ", "a.png"],
    ...["DE", "GB", "GR", "UA", "AQ", "XK"].map((code): [string, string, string] => [
      "country",
      code,
      code,
    ]),
    ["currency", "EUR", "EUR"],
    ["currency", "XOF", "XOF"],
  ])("the format %s normalises %j to %j", (format, input, expected) => {
    expect([canonical(format, input), findProblem(format, input)]).toEqual([
      expected,
      undefined,
    ]);
    expect(canonical(format, expected)).toBe(expected);
  });
});

describe("invalid values", () => {
  it.each<[format: string, sent: string, words: RegExp]>([
    ["uuid", "x", /UUID/],
    ["date-time", "2026-12-31T23:59:60Z", /date and time/],
    ["email", "a@b", /top-level domain/],
    ["email", "a@b.c", /top-level domain/],
    ["email", "a@b.123", /top-level domain/],
    ["email", "a@127.0.0.1", /top-level domain/],
    ["email", "a@[127.0.0.1]", /domain/],
    ["email", `${"x".repeat(65)}@example.com`, /65 characters before the @/],
    [
      "email",
      `a@${"x".repeat(60)}.${"y".repeat(60)}.${"z".repeat(60)}.${"w".repeat(60)}.${"v".repeat(20)}.com`,
      /maximum is 254/,
    ],
    ["email", "a..b@example.com", /before the @/],
    ["email", "a b@example.com", /before the @/],
    ["email", "änn@example.com", /before the @/],
    ["email", "a@-x.com", /no valid domain/],
    ["email", "a@x_y.com", /no valid domain/],
    ["email", "a@x/y.com", /no valid domain/],
    ["email", "a@example.com.", /no valid domain/],
    ["email", "@example.com", /as ann@example.com/],
    ["email", "ann", /as ann@example.com/],
    ["time-zone", "+01:00", /IANA/],
    ["time-zone", "-08", /IANA/],
    ["time-zone", "PST", /IANA/],
    ["time-zone", "SystemV/EST5", /IANA/],
    ["time-zone", "Factory", /IANA/],
    ["time-zone", "Europe/Atlantis", /IANA/],
    ["time-zone", "constructor", /IANA/],
    ["locale", "de_DE", /BCP 47/],
    ["locale", "german language", /BCP 47/],
    ["locale", "x", /BCP 47/],
    ...["UK", "EL", "EU", "SU", "DD", "XI", "ZZ", "de", "D1", "DEU"].map(
      (code): [string, string, RegExp] => ["country", code, /ISO 3166-1.*GB for/],
    ),
    ["currency", "XXQ", /ISO 4217/],
    ["currency", "XAU", /ISO 4217/],
    ["currency", "XTS", /ISO 4217/],
    ["currency", "XXX", /ISO 4217/],
    ["currency", "DEM", /ISO 4217/],
    ["base64url", "a b", /base64/],
    ["file-name", "../x", /without \//],
    ["file-name", "..", /not of a folder/],
    ["file-name", "a\u202egnp.exe", /U\+202E/],
    ["query", "\u200b ", /blank/],
  ])("the format %s rejects %j with an explanation", (format, input, expectedMessage) =>
    expect(findProblem(format, input)).toMatch(expectedMessage),
  );
});

describe("phone numbers", () => {
  it.each(["+4930901820", "+390612345678", "+380501234567", "+12025550100"])(
    "accepts %s",
    async (phone) => expect(await checkPhone(phone)).toBe(phone),
  );
  it.each([
    ["+490309018200", "use +49309018200, without the zero"],
    ["+15551234", "numbering plan"],
    ["+999123456789", "numbering plan"],
  ])("rejects %s", async (phone, expectedMessage) =>
    expect(checkPhone(phone)).rejects.toThrow(expectedMessage),
  );
});

describe("input validator", () => {
  const schema = Type.Object(
    {
      id: Id,
      ids: Type.Optional(Type.Array(Id)),
      nested: Type.Optional(
        Type.Object({ unitIds: Type.Array(Id), note: Type.String() }),
      ),
      maybe: Type.Optional(nullable(Id)),
      byName: Type.Optional(Type.Record(Type.String(), Id)),
      cause: Type.Optional(reference(1, 200)),
      name: Type.Optional(line(5)),
      email: Type.Optional(Email),
      code: Type.Optional(nullable(patterned("^[A-Z]$", "must be one capital letter"))),
      about: Type.Optional(text(100)),
    },
    { additionalProperties: false },
  );
  const validate = compileValidator(schema);

  it("normalises values in fields, arrays, nested objects, records and unions, without mutating the input", () => {
    const input = {
      id: UPPERCASE_ID,
      ids: [ID, UPPERCASE_ID],
      nested: { unitIds: [UPPERCASE_ID], note: UPPERCASE_ID },
      maybe: UPPERCASE_ID,
      byName: { [UPPERCASE_ID]: UPPERCASE_ID },
      cause: UPPERCASE_ID,
      name: "  Ka\u0308fig ",
    };
    const before = structuredClone(input);
    expect(validate(input)).toEqual({
      errors: [],
      value: {
        id: ID,
        ids: [ID, ID],
        nested: { unitIds: [ID], note: UPPERCASE_ID },
        maybe: ID,
        byName: { [UPPERCASE_ID]: ID },
        cause: ID,
        name: "Käfig",
      },
    });
    expect(input).toEqual(before);
  });

  it("returns the same object if the input is already normalised", () => {
    const input = {
      id: ID,
      ids: [newId()],
      nested: { unitIds: [ID], note: "x" },
      maybe: null,
    };
    expect(validate(input).value).toBe(input);
  });

  it.each<[object, { path: string; message: string }[]]>([
    [{ id: 7 }, [{ path: "/id", message: "must be string" }]],
    [{ id: ID, maybe: 7 }, [{ path: "/maybe", message: "must be string or null" }]],
    [{ id: ID, code: "ab" }, [{ path: "/code", message: "must be one capital letter" }]],
    [
      { id: ID, name: "a\u2028b" },
      [{ path: "/name", message: "contains U+2028 LINE SEPARATOR; remove it" }],
    ],
    [
      { id: ID, ids: [ID, "x"] },
      [
        {
          path: "/ids/1",
          message: "must be a UUID, such as 01932b6e-7c00-7000-8000-000000000001",
        },
      ],
    ],
    [{ id: ID, "a/b": 1 }, [{ path: "/a/b", message: "is not a known field" }]],
  ])("reports a readable error for %j", (input, errors) =>
    expect(validate(input).errors).toEqual(errors),
  );
});

it("decoding an event lowercases its event id, payload ids and correlation id", () => {
  const payload = { userId: UPPERCASE_ID, version: 1 };
  const envelope = {
    eventId: UPPERCASE_ID,
    version: "v1",
    eventType: "user.deleted",
    timestamp: new Date().toISOString(),
    payload,
  };
  const meta = readEventMeta({
    properties: { correlationId: UPPERCASE_ID, headers: {} },
  } as never);
  const decoded = decode(
    Buffer.from(JSON.stringify(envelope)),
    meta,
    createRegistry(contracts),
  );
  expect(decoded).toMatchObject({
    ok: true,
    event: { eventId: ID, payload: { userId: ID }, meta: { correlationId: ID } },
  });
});

describe("string schemas in the contracts", () => {
  interface Node extends TSchema {
    pattern?: string;
    format?: string;
    errorMessage?: string;
  }
  function* walkStringSchemas(
    value: unknown,
    path: string,
  ): Generator<[path: string, node: Node]> {
    if (typeof value !== "object" || value === null) return;
    if ((value as { type?: unknown }).type === "string") yield [path, value as Node];
    for (const [key, child] of Object.entries(value))
      yield* walkStringSchemas(child, `${path}/${key}`);
  }
  const nodes = contracts.flatMap(({ service, actions }) =>
    Object.entries(actions).flatMap(([name, { params }]) => [
      ...walkStringSchemas(params, `${service}.${name}`),
    ]),
  );

  it("every regex pattern and format in the schemas has an error message", () => {
    expect(nodes.length).toBeGreaterThan(200);
    expect(
      nodes
        .filter(([, { pattern, errorMessage }]) => pattern !== undefined && !errorMessage)
        .map(([path]) => path),
    ).toEqual([]);
    expect(
      nodes
        .filter(([, { format }]) => format !== undefined && !FORMATS[format])
        .map(([path]) => path),
    ).toEqual([]);
    expect(
      nodes
        .filter(
          ([, { pattern }]) => pattern?.includes("\\x00") || pattern?.includes("\\S)"),
        )
        .map(([path]) => path),
    ).toEqual([]);
  });

  it("every pattern that accepts an uppercase UUID normalises it to lowercase", () => {
    expect(
      nodes
        .filter(
          ([, { pattern }]) => pattern && new RegExp(pattern, "u").test(UPPERCASE_ID),
        )
        .filter(([, node]) => compileValidator(node)(UPPERCASE_ID).value !== ID)
        .map(([path]) => path),
    ).toEqual([]);
  });
});

it("ADMIN_EMAIL and ADMIN_PASSWORD are validated like any user's credentials", () => {
  expect(() => readEnv({ ADMIN_EMAIL: "admin@localhost" })).toThrow(
    /ADMIN_EMAIL must be an e-mail address/,
  );
  expect(readEnv({ ADMIN_EMAIL: "Admin@MÜNCHEN.de" }).ADMIN_EMAIL).toBe(
    "Admin@MÜNCHEN.de",
  );
  expect(() => readEnv({ ADMIN_PASSWORD: "u\u0308".repeat(6) })).toThrow(
    /ADMIN_PASSWORD must be 12 to 128/,
  );
});
