/** Tests the steps by which the consumer copies a failed message to a retry or dead-letter queue. */
import { describe, expect, it } from "@jest/globals";
import type { ConsumeMessage } from "amqplib";
import {
  type CopyStep,
  copySteps,
  MAX_REFUSALS,
} from "../../../mixins/base/amqp/copy-steps.ts";
import type { Outcome } from "../../../mixins/base/amqp/publisher.ts";
import { deliverySteps } from "../../../mixins/consumer/delivery-steps.ts";

const message = {
  content: Buffer.from("{}"),
  properties: {
    messageId: "1",
    userId: "partner",
    expiration: "5",
    correlationId: "\ufffd".repeat(200),
    headers: { odd: Number.NaN, "x-episode": 2, "x-actor-id": { "!": "nothing" } },
  },
} as unknown as ConsumeMessage;

/** Runs `copySteps`, answering each publish with the next outcome. The last outcome is repeated. */
function run(...outcomes: Outcome[]) {
  const steps = copySteps("search.dlq", message, { "x-error-code": "REAL" });
  const takenSteps: CopyStep[] = [];
  let next = steps.next();
  while (!next.done) {
    takenSteps.push(next.value);
    const isUsedUp = next.value.do === "publish" && outcomes.length > 1;
    next = steps.next(isUsedUp ? outcomes.shift() : outcomes[0]);
  }
  const copies = takenSteps.flatMap((step) =>
    step.do === "publish" ? step.copy.options : [],
  );
  return { copies, waits: takenSteps.length - copies.length, refusal: next.value };
}

describe("copying a failed message", () => {
  it("the copy drops the properties user_id and expiration, and keeps the sender's login name in a header", () => {
    const [copy] = run({ kind: "routed" }).copies;
    expect(copy).not.toHaveProperty("userId");
    expect(copy).not.toHaveProperty("expiration");
    expect(copy?.headers).toMatchObject({ "x-sender-login": "partner", odd: Number.NaN });
  });

  it("if the copy can't be sent, retries with only simple headers and keeps the error code", () => {
    const { copies, refusal } = run(
      { kind: "failed", reason: "NaN" },
      { kind: "routed" },
    );
    expect(refusal).toBeUndefined();
    expect(copies[1]).toEqual({
      messageId: "1",
      deliveryMode: 2,
      mandatory: true,
      headers: {
        "x-episode": 2,
        "x-sender-login": "partner",
        "x-error-code": "REAL",
        "x-headers-dropped": "NaN",
      },
    });
  });

  it("fails if the simplified copy can't be sent either", () => {
    expect(run({ kind: "failed", reason: "too large" }).refusal).toBe("too large");
  });

  it("retries with pauses while the target queue rejects the copy, and then fails", () => {
    const { copies, waits, refusal } = run({ kind: "refused", routingKey: "search.dlq" });
    expect([copies.length, waits]).toEqual([MAX_REFUSALS, MAX_REFUSALS - 1]);
    expect(refusal).toContain("full");
  });

  it("dead-letters the message with the handler's error if a retry queue rejects it", () => {
    const error = new Error("the real cause");
    const steps = deliverySteps({ attempts: 0, deliveryCount: 0 });
    steps.next();
    steps.next({ kind: "failed", error });
    expect(steps.next(2).value).toMatchObject({ step: { kind: "delay" } });
    expect(steps.next("refused").value).toEqual({
      do: "move on",
      step: { kind: "dead-letter" },
      attempt: 2,
      error,
    });
    expect(steps.next().value).toEqual({ do: "ack", result: "moved on" });
  });
});
