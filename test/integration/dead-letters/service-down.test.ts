/** Tests the operators' dead-letter actions while one of the consuming services is down. */
import { describe, expect, it } from "@jest/globals";
import type { DeadLetterResult } from "../../../mixins/dead-letters/action-schemas.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { startLab } from "./lab.ts";

const lab = await setUp(async (defer) => {
  // The service `annex` is declared as a consumer, but is not started.
  const lab = await startLab({}, { without: ["annex"] });
  defer(() => lab.dispose());
  return lab;
});

describe("operator actions while a service is down", () => {
  it.each(["listDeadLetters", "groupDeadLetters", "audit", "relays"])(
    "ops.%s returns the other services' results and lists the unavailable service",
    async (action) => {
      const answer = await lab.ask<DeadLetterResult<"list"> & { unavailable: string[] }>(
        `ops.${action}`,
      );
      expect(answer.unavailable).toEqual(
        action === "relays" ? ["things", "annex"] : ["annex"],
      );
      expect(Array.isArray(answer.items)).toBe(true);
    },
  );

  it("a bulk operation covers the running services, and returns 503 if it selects only the stopped one", async () => {
    await lab.dead({ size: 1 }, "ALONE");
    const filter = { eventType: "thing.made" };
    expect(await lab.ask("ops.startDiscard", { filter, reason: "a test" })).toMatchObject(
      {
        expected: 1,
        services: [{ service: "lab" }],
        unavailable: ["annex"],
      },
    );
    await expect(
      lab.ask("ops.startReplay", { filter: { consumer: "annex" } }),
    ).rejects.toMatchObject({
      status: 503,
      code: "OWNERS_AWAY",
      message: expect.stringContaining("annex did not"),
    });
  });

  it("showing a dead letter of the stopped service returns 503", async () => {
    await expect(lab.ask("ops.showDeadLetter", { id: "annex:1" })).rejects.toMatchObject({
      status: 503,
      code: "UNAVAILABLE",
    });
  });

  it("the queue list still includes the stopped service's queue", async () => {
    const { items } = await lab.ask<{
      items: { name: string; messages: number; consumers: number }[];
    }>("ops.queues");
    expect(items.find(({ name }) => name === "annex.q")).toMatchObject({
      messages: 0,
      consumers: 0,
    });
    expect(items.find(({ name }) => name === "lab.dlq")).toMatchObject({
      consumers: 1,
    });
  });
});
