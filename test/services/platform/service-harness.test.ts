/** Tests `setUpService`, the harness that runs one service with mocked responses from the other services. */
import { expect, it } from "@jest/globals";
import { consumerMixin } from "#backbone";
import { InvalidInputError } from "#backbone/basics";
import schema from "../../../services/stream/stream.service.ts";
import { newUser } from "../../support/services/actors.ts";
import { ticketCreated } from "../../support/services/events.ts";
import { setUpService } from "../../support/services/service.ts";

const stream = await setUpService(schema, {
  answers: { "community.countUnread": { messages: 0, conversations: 0 } },
});
const analytics = await setUpService({
  name: "analytics",
  mixins: [consumerMixin()],
  actions: {
    resume(ctx) {
      const subject = { type: "booking", id: crypto.randomUUID() };
      const payload = { subject, buildingId: null, actorId: "ann", ...ctx.params };
      return this.transaction(ctx, async (tx) => tx.publish("saga.resumed", payload));
    },
  },
  consumes: {
    async "saga.resumed"({ payload: { reason } }, tx) {
      if (reason === "bad") throw new Error("The reason is bad.");
      await tx.collection("reasons").insertOne({ _id: reason });
    },
  },
});
const countUnread = () => stream.as(newUser())("stream.unread", {});

it("fails and names a call that has no mocked response, even if the service swallows the error", async () => {
  await expect(stream.as(newUser())("stream.start", {})).rejects.toThrow(
    /stream calls tickets\.\w+, which the test does not answer/,
  );
});

it("rejects a mocked response that violates the real service's contract", async () => {
  stream.answers["notifications.countUnread"] = { notifications: "many" };
  await expect(countUnread()).rejects.toThrow(
    "answer to notifications.countUnread breaks its contract: /notifications",
  );
});

it("validates access, parameters and event payloads as a real node does", async () => {
  await expect(stream.call("stream.unread", {})).rejects.toMatchObject({
    code: "UNAUTHENTICATED",
  });
  await expect(
    stream.as(newUser())("stream.missed", { topics: ["weather"] }),
  ).rejects.toBeInstanceOf(InvalidInputError);
  await expect(
    stream.deliver("ticket.created", ticketCreated({ number: "one" })),
  ).rejects.toThrow("number");
});

it("handles a service's own event before the call returns, and fails that call alone if the handler throws", async () => {
  const resume = (reason) => analytics.call("analytics.resume", { reason });
  await expect(resume("bad")).rejects.toThrow("saga.resumed: The reason is bad.");
  await resume("good");
  expect(await analytics.db.collection("reasons").distinct("_id")).toEqual(["good"]);
});
