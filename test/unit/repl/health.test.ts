/** Tests the output of the REPL's `health` command. */
import { setImmediate } from "node:timers/promises";
import { describe, expect, it, jest } from "@jest/globals";
import type { ServiceBroker } from "moleculer";
import { health } from "../../../cli/repl/health.ts";

const queue = { name: "lab.q", messages: 3, consumers: 1 };
const actionResults: Record<string, () => Promise<unknown>> = {
  "ops.relays": async () => ({ items: [], unavailable: [] }),
  "relay.status": async () => ({
    state: "holder",
    holder: "node-1",
    tenure: { stalled: true },
  }),
  "ops.queues": async () => ({ items: [queue] }),
  "ops.problems": async () => ({ items: [] }),
  "ops.groupDeadLetters": async () => ({ items: [], unavailable: [] }),
};
async function runHealthCommand(): Promise<string> {
  const printed = jest.spyOn(console, "log").mockImplementation(() => {});
  const broker = {
    call: (action: string) => actionResults[action]?.(),
  } as object as ServiceBroker;
  try {
    await health.action(broker, { options: {} });
    return String(printed.mock.calls[0]?.[0]);
  } finally {
    printed.mockRestore();
  }
}

describe("the REPL command `health`", () => {
  it("if one check hangs, prints its last known value and the current results of the other checks", async () => {
    expect(await runHealthCommand()).toMatch(/queues +ok +3 messages/);
    jest.useFakeTimers();
    try {
      actionResults["ops.queues"] = () => new Promise(() => {});
      const text = runHealthCommand();
      await setImmediate();
      jest.advanceTimersByTime(4_000);
      expect(await text).toMatch(/dead letters +ok +0 open[\s\S]*/);
      expect((await text).replace(/\s+/g, " ")).toContain(
        "away No answer within 4 seconds. (4 s ago: 3 messages)",
      );
    } finally {
      jest.useRealTimers();
    }
  });

  it("reports a missing consumer only for queues that should have one", async () => {
    const idle = { messages: 0, consumers: 0 };
    actionResults["ops.queues"] = async () => ({
      items: [queue, { name: "parked.dlq", ...idle }, { name: "lab.retry.1s", ...idle }],
    });
    expect(await runHealthCommand()).toMatch(/queues +ok +3 messages/);
    actionResults["ops.queues"] = async () => ({
      items: [queue, { name: "lab.dlq", ...idle }],
    });
    expect(await runHealthCommand()).toMatch(
      /queues +look +3 messages; no consumer for lab.dlq/,
    );
  });

  it("reports a paused queue as paused instead of as missing a consumer", async () => {
    actionResults["ops.queues"] = async () => ({ items: [{ ...queue, consumers: 0 }] });
    expect(await runHealthCommand()).toMatch(/queues +look/);
    actionResults["ops.problems"] = async () => ({
      items: [{ code: "paused", subject: "lab.q", message: "Paused", remedy: "resume" }],
    });
    expect(await runHealthCommand()).toMatch(/queues +ok[\s\S]*progress +look +Paused/);
    actionResults["ops.problems"] = async () => ({ items: [] });
  });

  it("prints each problem on its own line with its remedy", async () => {
    expect(await runHealthCommand()).toMatch(/progress +ok +all work moves/);
    const items = ["a.q", "b.q"].map((name) => ({
      message: `${name} stands`,
      remedy: "push",
    }));
    actionResults["ops.problems"] = async () => ({ items });
    expect(await runHealthCommand()).toMatch(
      /progress +look +a.q stands; remedy: push.\nprogress +look +b.q stands/,
    );
  });

  it("reports a stalled relay", async () => {
    actionResults["ops.queues"] = async () => ({ items: [queue] });
    expect(await runHealthCommand()).toMatch(
      /relay +look +holder, lease held by node-1; rows are waiting, but nothing is published/,
    );
  });
});
