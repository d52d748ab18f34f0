/** Tests the ai service without a provider: proposals for service requests, and moderation. */
import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import schema from "../../../services/ai/ai.service.ts";
import { newResident } from "../../support/services/actors.ts";
import { ticketCreated } from "../../support/services/events.ts";
import { setUpService } from "../../support/services/service.ts";

const ai = await setUpService(schema);

it("proposes the category plumbing for a request about a leaking tap", async () => {
  const text = "The kitchen tap leaks and the drain is blocked.";
  expect(await ai.as(newResident(newId()))("ai.proposeRequest", { text })).toMatchObject({
    category: "plumbing",
  });
});

it.each([
  ["Water leaks from the kitchen tap.", false],
  ["Fix it, you fucking idiot, or I will kill you.", true],
])("flags a new ticket only if its text is abusive: %s", async (description, flagged) => {
  const ticket = ticketCreated({ description });
  await ai.deliver("ticket.created", ticket);
  expect((await ai.published("ai.moderation_result")).at(-1)).toMatchObject({
    subject: { type: "ticket", id: ticket.ticketId },
    flagged,
  });
});

it("a person's export has the triage of their ticket, but no summary, which may quote others", async () => {
  const userId = newId();
  const description = "The heating in the cellar fails every night. ".repeat(10);
  await ai.deliver("ticket.created", ticketCreated({ reporterId: userId, description }));
  expect(await ai.published("ai.summary_ready")).not.toEqual([]);
  const { results } = await ai.call("ai.exportPerson", { userId });
  expect(results.map(({ task }) => task)).toEqual(["moderation", "triage"]);
});
