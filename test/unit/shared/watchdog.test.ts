/**
 * Tests when the transporter's watchdog exits the process, with a fake clock. test/system/processes/watchdog.test.ts
 * tests it with RabbitMQ.
 */
import { setImmediate as turn } from "node:timers/promises";
import { expect, it, jest } from "@jest/globals";
import { watchdogMiddleware } from "#shared/node/watchdog";

/**
 * Returns the second in which the watchdog exits. `connections` and `packets` list the seconds in which the node
 * connects or receives a packet. `readyAt` is the second from which its queues exist.
 */
async function secondOfExit({ connections = [], packets = [], readyAt = 0 }) {
  const tx = { connected: true, connectionCount: 1 };
  const exit = jest.fn();
  const watchdog = watchdogMiddleware({
    limitMs: 15_000,
    urls: [],
    isAvailable: async () => true,
    exit,
  });
  const receive = watchdog.transitMessageHandler(() => {});
  let second = 0;
  jest.useFakeTimers();
  jest.spyOn(performance, "now").mockImplementation(() => second * 1_000);
  try {
    watchdog.created({
      transit: { tx, sendPing() {} },
      getLogger: () => ({ error() {} }),
    });
    watchdog.started();
    while (exit.mock.calls.length === 0 && second < 100) {
      second++;
      tx.connected = second >= readyAt;
      if (connections.includes(second)) tx.connectionCount++;
      if (packets.includes(second)) receive("PING", {});
      jest.advanceTimersByTime(1_000);
      await turn();
    }
    return second;
  } finally {
    jest.useRealTimers();
  }
}

it("exits the process shortly before the time limit if the transporter receives no packet", () =>
  expect(secondOfExit({ packets: [4] })).resolves.toBe(4 + 13));

it("a new connection restarts the time limit", () =>
  expect(secondOfExit({ connections: [8] })).resolves.toBe(8 + 13));

it.each([
  ["connects", { connections: [35] }],
  ["makes its queues", { connections: [8] }],
  ["makes the rest of its queues", { connections: [8], packets: [20] }],
])("does not exit while a busy node %s", (_, times) =>
  expect(secondOfExit({ ...times, readyAt: 40 })).resolves.toBe(40 + 13),
);

it("exits if the node can't reconnect although RabbitMQ is available", () =>
  expect(secondOfExit({ connections: [8, 30, 60], readyAt: Infinity })).resolves.toBe(
    73,
  ));

it("repeated reconnects that receive no packet restart the time limit only once", () =>
  expect(secondOfExit({ connections: [8, 14, 20, 26] })).resolves.toBe(8 + 13));

it("a reconnect restarts the time limit if the previous connection received a packet", () =>
  expect(secondOfExit({ connections: [8, 26], packets: [18] })).resolves.toBe(26 + 13));
