/** Tests the validator, the transfer of errors between nodes, and pagination, which all services share. */
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { Errors, ServiceBroker } from "moleculer";
import {
  MongoBulkWriteError,
  MongoServerError,
  MongoServerSelectionError,
} from "mongodb";
import Type from "typebox";
import { type AppError, InvalidInputError, newId } from "#backbone/basics";
import { decodeCursor, encodeCursor, toPage } from "#backbone/contracts";
import { isInfrastructureFailure } from "#backbone/support";
import { markPrechecked } from "#shared/access/prechecked";
import { AppErrorRegenerator, isAppError } from "#shared/domain/app-error-regenerator";
import { TypeBoxValidator } from "#shared/domain/validator";
import { ConflictError } from "../../../mixins/base/util/errors/errors.ts";

const broker = new ServiceBroker({ logger: false, validator: new TypeBoxValidator() });
broker.createService({
  name: "probe",
  // Declared in a mixin on purpose: Moleculer deep-copies a mixin's actions, which drops TypeBox's hidden markers.
  mixins: [
    {
      actions: {
        typed: {
          params: Type.Object(
            {
              name: Type.String(),
              nested: Type.Optional(
                Type.Object({ n: Type.Integer() }, { additionalProperties: false }),
              ),
            },
            { additionalProperties: false },
          ) as never,
          handler: () => "ok",
        },
      },
    } as never,
  ],
  actions: { plain: { params: { eventId: "string" }, handler: () => "ok" } },
});
beforeAll(() => broker.start());
afterAll(() => broker.stop());

const catchCallError = (action: string, params: object): Promise<AppError> =>
  broker.call(action, params).then(
    () => Promise.reject(new Error("It passed.")),
    (error) => error,
  );

describe("parameter validator", () => {
  it("skips validation only for the same params object that was already validated for the same action", async () => {
    const params = { name: "x", nested: { n: "not looked at" } };
    markPrechecked(params, "probe.other");
    await expect(broker.call("probe.typed", params)).rejects.toMatchObject({
      code: "INVALID_INPUT",
    });
    markPrechecked(params, "probe.typed");
    expect(await broker.call("probe.typed", params)).toBe("ok");
    await expect(broker.call("probe.typed", { ...params })).rejects.toMatchObject({
      code: "INVALID_INPUT",
    });
  });

  it("accepts both TypeBox and fastest-validator schemas", async () => {
    expect(await broker.call("probe.typed", { name: "x", nested: { n: 1 } })).toBe("ok");
    expect(await broker.call("probe.plain", { eventId: "x" })).toBe("ok");
  });

  it.each([
    ["probe.typed", {}, [{ path: "/name", message: "is required" }]],
    [
      "probe.typed",
      { name: "x", role: 1 },
      [{ path: "/role", message: "is not a known field" }],
    ],
    [
      "probe.typed",
      { name: "x", nested: { n: "1" } },
      [{ path: "/nested/n", message: "must be integer" }],
    ],
    [
      "probe.plain",
      {},
      [{ path: "/eventId", message: "The 'eventId' field is required." }],
    ],
  ])("%s with %j reports each invalid field once", async (action, params, errors) => {
    const error = await catchCallError(action, params);
    expect(error).toBeInstanceOf(InvalidInputError);
    expect(error.data.errors).toEqual(errors);
  });
});

describe("errors sent to another node", () => {
  const regenerator = new AppErrorRegenerator();
  regenerator.init(broker);
  const sendToOtherNode = (error: Error): Error =>
    regenerator.restore(
      JSON.parse(JSON.stringify(regenerator.extractPlainError(error))) as never,
      { sender: "far" },
    );

  it("an application error keeps its status, code, data and name", () => {
    const receivedError = sendToOtherNode(
      new ConflictError("Not now.", { legal: ["open"] }),
    );
    expect(isAppError(receivedError)).toBe(true);
    expect(receivedError).toMatchObject({
      status: 409,
      code: "CONFLICT",
      name: "ConflictError",
      message: "Not now.",
      data: { legal: ["open"] },
    });
  });

  it("a database connection error arrives as 503 UNAVAILABLE", () => {
    const receivedError = sendToOtherNode(
      new MongoServerSelectionError("connect 10.0.0.7", {} as never),
    );
    expect(receivedError).toMatchObject({
      status: 503,
      code: "UNAVAILABLE",
      message: "The database is currently unavailable.",
    });
    expect(isInfrastructureFailure(receivedError)).toBe(true);
  });

  it("a Moleculer error keeps its class, and an unknown error does not become an application error", () => {
    expect(
      sendToOtherNode(new Errors.ServiceNotFoundError({ action: "a.b" })),
    ).toBeInstanceOf(Errors.ServiceNotFoundError);
    expect(isAppError(sendToOtherNode(new TypeError("x")))).toBe(false);
  });
});

describe("infrastructure failures", () => {
  it("a socket error from Node (EPIPE) counts as an infrastructure failure, but a missing file does not", () => {
    const socketError = Object.assign(
      new Error("This socket has been ended by the other party"),
      { code: "EPIPE" },
    );
    expect(isInfrastructureFailure(socketError)).toBe(true);
    expect(
      isInfrastructureFailure(
        Object.assign(new Error("No such file"), { code: "ENOENT" }),
      ),
    ).toBe(false);
  });

  it("a connection error inside a bulk write error counts as an infrastructure failure, but a rejected write does not", () => {
    const bulk = (error: object) =>
      new MongoBulkWriteError(error as never, { insertedCount: 0 } as never);
    const socketError = Object.assign(
      new Error("This socket has been ended by the other party"),
      { code: "EPIPE" },
    );
    for (const cause of [
      new MongoServerSelectionError("timed out", {} as never),
      socketError,
    ])
      expect(isInfrastructureFailure(bulk(cause))).toBe(true);
    expect(
      isInfrastructureFailure(bulk({ message: "E11000", code: 11000, writeErrors: [] })),
    ).toBe(false);
    expect(
      isInfrastructureFailure(
        bulk(new MongoServerError({ message: "Unknown operator", code: 9 })),
      ),
    ).toBe(false);
  });
});

describe("pagination", () => {
  const rows = [{ _id: "c" }, { _id: "b" }, { _id: "a" }];
  it("returns a next cursor only if there are more rows", () => {
    expect(toPage(rows, 2, ({ _id }) => _id)).toEqual({
      items: ["c", "b"],
      nextCursor: encodeCursor("b"),
    });
    expect(toPage(rows, 3, ({ _id }) => _id)).toEqual({
      items: ["c", "b", "a"],
      nextCursor: null,
    });
    expect(toPage([], 3, ({ _id }: { _id: string }) => _id)).toEqual({
      items: [],
      nextCursor: null,
    });
  });

  it("rejects a malformed cursor, and a cursor from another list", () => {
    const id = newId();
    expect(decodeCursor(encodeCursor(id))).toBe(id);
    expect(decodeCursor(encodeCursor("7|x"), /^\d\|x$/)).toBe("7|x");
    const invalidCursors = [
      "!",
      "a b",
      "===",
      "",
      "YQ==",
      "AAAA",
      encodeCursor("a"),
      encodeCursor(`${id} `),
      `${encodeCursor(id)}=`,
    ];
    for (const cursor of invalidCursors)
      expect(() => decodeCursor(cursor)).toThrow(InvalidInputError);
    expect(decodeCursor(encodeCursor(id, ".posts"), undefined, ".posts")).toBe(id);
    for (const otherCursor of [encodeCursor(id), encodeCursor(id, ".units")])
      expect(() => decodeCursor(otherCursor, undefined, ".posts")).toThrow(
        InvalidInputError,
      );
  });
});
