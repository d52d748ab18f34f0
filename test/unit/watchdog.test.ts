/** When the watchdog gives up, on a clock that the test moves. test/system/processes/watchdog.test.ts has it on RabbitMQ. */
import { mock } from "node:test";
import { expect, it } from "@jest/globals";
import { watchdogMiddleware } from "#shared/node/watchdog";

/** Returns the second of the exit, given the seconds in which a connection is made or a packet arrives. */
function secondOfExit({ connections = [], packets = [] }) {
  const tx = { connected: true, connectionCount: 1 };
  const exit = mock.fn();
  const watchdog = watchdogMiddleware({ limitMs: 15_000, urls: [], exit });
  const receive = watchdog.transitMessageHandler(() => {});
  let second = 0;
  mock.method(performance, "now", () => second * 1_000);
  mock.timers.enable({ apis: ["setInterval"] });
  try {
    watchdog.created({
      transit: { tx, sendPing() {} },
      getLogger: () => ({ error() {} }),
    });
    watchdog.started();
    while (exit.mock.callCount() === 0 && second < 100) {
      second++;
      if (connections.includes(second)) tx.connectionCount++;
      if (packets.includes(second)) receive("PING", {});
      mock.timers.tick(1_000);
    }
    return second;
  } finally {
    mock.reset();
  }
}

it("ends a process before it has heard nothing for the whole limit", () =>
  expect(secondOfExit({ packets: [4] })).toBe(4 + 13));

it("gives a new connection the same time to make its queues", () =>
  expect(secondOfExit({ connections: [8] })).toBe(8 + 13));

it("gives no more time to connections that keep failing", () =>
  expect(secondOfExit({ connections: [8, 14, 20, 26] })).toBe(8 + 13));

it("gives the time again after a connection that has worked", () =>
  expect(secondOfExit({ connections: [8, 26], packets: [18] })).toBe(26 + 13));
