/** Tests how the ai service combines the verdicts of an AI provider and of its local rules. */
import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import schema from "../../../services/ai/ai.service.ts";
import { ChatServer, completion, fault, obedient } from "../../support/chat-server.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { ticketCreated } from "../../support/services/events.ts";
import { setUpService } from "../../support/services/service.ts";

const server = await setUp(async (defer) => {
  const started = await ChatServer.start();
  defer(() => started.stop());
  return started;
});
const ai = await setUpService(schema, {
  env: { AI_BASE_URL: server.url, AI_API_KEY: "sk-test", AI_MODEL: "test-model" },
  answers: {
    "iam.displayNames": { names: [{ id: newId(), name: "Ann", version: 1 }] },
    "residency.listedNames": { address: "1 Rose Street", names: [] },
    "community.memberNames": { names: [] },
  },
});

it("moderation falls back to local rules while the AI provider is down, and is not repeated after it recovers", async () => {
  server.behave = () => fault(429, "Wait.", { "retry-after": "600" });
  await ai.deliver("ticket.created", ticketCreated({ description: "I will kill you." }));
  const verdicts = [{ flagged: true, provider: "local" }];
  expect(await ai.published("ai.moderation_result")).toMatchObject(verdicts);
  server.behave = obedient;
  await ai.clock.advance(601_000);
  expect(await ai.published("ai.moderation_result")).toMatchObject(verdicts);
  expect(await ai.db.collection("results").findOne({ task: "moderation" })).toMatchObject(
    {
      model: "test-model",
      moderation: { categories: ["threat"] },
    },
  );
});

it.each([
  ["Something is odd.", "medical", [{ danger: "medical" }], false],
  ["Something is odd.", "medical", [], true],
  ["Something is odd.", undefined, [{ danger: "other" }], false],
  ["It smells of gas.", "fire", [], false],
])(
  "a danger found by the AI provider is published only if local rules missed it and the reporter didn't deny it: %s %s %j",
  async (description, danger, events, isDangerDenied) => {
    server.behave = (request) =>
      request.system.includes('"category"')
        ? completion({
            category: "other",
            priority: "urgent",
            danger,
            confidence: 1,
            because: [],
          })
        : obedient(request);
    const ticket = ticketCreated({ title: "Kitchen", description, isDangerDenied });
    await ai.deliver("ticket.created", ticket);
    expect(
      await ai.published("ai.danger_found", { ticketId: ticket.ticketId }),
    ).toMatchObject(events);
  },
);
