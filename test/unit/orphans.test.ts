/** Tests finding the MongoDB transactions that a crashed client left open. */
import { describe, expect, it } from "@jest/globals";
import { createMongoClient, DRIVER_NAME } from "../../mixins/mongo/client.ts";
import { selectOrphanedSessions } from "../../mixins/mongo/orphans.ts";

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
  it("finds the transactions of clients without a connection, and no others, however long they wait", () => {
    const operations = [
      { type: "op", ...clientInfo("b") },
      idleSession("living", clientInfo("b")),
      idleSession("dead", clientInfo("a")),
    ];
    expect(selectOrphanedSessions(operations)).toEqual([{ id: "dead" }]);
  });

  it("leaves the transactions of other code alone", () => {
    expect(
      selectOrphanedSessions([idleSession("theirs", clientInfo("a", "nodejs"))]),
    ).toEqual([]);
  });

  it("leaves sessions without a transaction, and running operations, alone", () => {
    const session = { ...idleSession("a", clientInfo("a")), transaction: undefined };
    const running = { ...idleSession("b", clientInfo("a")), type: "op", active: true };
    expect(selectOrphanedSessions([session, running])).toEqual([]);
  });
});

describe("the backbone's client", () => {
  const create = (query = "") =>
    createMongoClient(`mongodb://db/${query}`, "node-1").options;

  it("differs from an earlier one of the same node", () => {
    expect(create().driverInfo.version).not.toBe(create().driverInfo.version);
  });

  it("takes its pool and its time limits from the URL, if that has them", () => {
    expect(create()).toMatchObject({ maxPoolSize: 50, socketTimeoutMS: 60_000 });
    expect(create("?maxpoolsize=5&socketTimeoutMS=7&w=1")).toMatchObject({
      maxPoolSize: 5,
      socketTimeoutMS: 7,
      writeConcern: { w: "majority" },
    });
  });
});
