/** Tests finding the MongoDB transactions that a crashed client left open. */
import { describe, expect, it } from "@jest/globals";
import { createMongoClient, DRIVER_NAME } from "../../../mixins/base/mongo/client.ts";
import { selectOrphanedSessions } from "../../../mixins/base/mongo/orphans.ts";

const clientInfo = (version, name = `nodejs|${DRIVER_NAME}`) => ({
  clientMetadata: { driver: { name, version } },
});
const idleSession = (id, client) => ({
  type: "idleSession",
  lsid: { id },
  active: false,
  transaction: { timeInactiveMicros: 55_000_000 },
  ...client,
});

describe("selectOrphanedSessions", () => {
  it("selects only transactions whose client has no connection, however long the others are idle", () => {
    const operations = [
      { type: "op", ...clientInfo("b") },
      idleSession("living", clientInfo("b")),
      idleSession("dead", clientInfo("a")),
    ];
    expect(selectOrphanedSessions(operations)).toEqual([{ id: "dead" }]);
  });

  it("ignores transactions of other applications", () => {
    expect(
      selectOrphanedSessions([idleSession("theirs", clientInfo("a", "nodejs"))]),
    ).toEqual([]);
  });

  it("ignores sessions without a transaction, and running operations", () => {
    const session = { ...idleSession("a", clientInfo("a")), transaction: undefined };
    const running = { ...idleSession("b", clientInfo("a")), type: "op", active: true };
    expect(selectOrphanedSessions([session, running])).toEqual([]);
  });
});

describe("createMongoClient", () => {
  const create = (query = "") =>
    createMongoClient(`mongodb://db/${query}`, "node-1").options;

  it("each client gets a unique identity, even on the same node", () => {
    expect(create().driverInfo.version).not.toBe(create().driverInfo.version);
  });

  it("the URL can override the pool size and timeouts, but not the write concern", () => {
    expect(create()).toMatchObject({ maxPoolSize: 50, socketTimeoutMS: 60_000 });
    expect(create("?maxpoolsize=5&socketTimeoutMS=7&w=1")).toMatchObject({
      maxPoolSize: 5,
      socketTimeoutMS: 7,
      writeConcern: { w: "majority" },
    });
  });
});
