/** Tests that residents' names and the building's address are masked before text is sent to an external AI model. */
import { expect, it } from "@jest/globals";
import { createMask } from "../../../services/ai/http/masking.ts";
import { HEATING, setUpAi } from "../../support/fixtures/ai.ts";

const { rest, admin, home, server, post, ask, summarise } = await setUpAi();

it("no AI task sends the provider the building's address or names of neighbours, ex-residents or contacts", async () => {
  const { manager, unitId } = home;
  const office = rest.as(manager);
  for (const name of ["Nachbarov", "Formerly"]) {
    const person = await rest.newPerson(admin, name);
    await rest.moveIn(person, manager, unitId);
    if (name === "Formerly") await rest.moveOut(person);
  }
  await rest.ok(201, office.post(`/units/${unitId}/contacts`, { name: "Odile Offline" }));
  const gossip = "Nachbarov, Formerly and Mrs Offline of 1 Lime Street freeze.";
  const text = `${gossip} ${HEATING}`;
  const id = await post("Heating", text);
  await rest.ok(201, office.post(`/posts/${id}/comments`, { body: gossip }));
  const ticket = { unitId, category: "other", title: "Cold", description: text };
  await rest.ok(201, office.post("/tickets", ticket));
  await rest.settled();
  const { body } = await summarise(id);
  await rest.ok(200, ask("Does Nachbarov freeze without heating?"));

  const providerRequests = server.requests.filter(({ user }) => user.includes("freeze"));
  // Expects four different system prompts: for moderation, triage, the summary and the answer.
  expect(new Set(providerRequests.map(({ system }) => system)).size).toBe(4);
  expect(server.heard).not.toMatch(/Nachbarov|Formerly|Offline|Lime|Street/);
  expect(body.summary).toContain("Nachbarov");
});

it("each line of a postal address is masked, even when written without its numbers, and can be unmasked again", () => {
  const mask = createMask([], "0", "Rosenstraße 3, 10115 Berlin");
  const text = "In ROSENSTRAßE, at Rosenstraße\n3 in 10115 Berlin, 3 roses grow.";
  const hidden = mask.hide(text);
  expect(hidden).toBe(
    "In [ADDRESS_1_0], at [ADDRESS_2_0] in [ADDRESS_3_0], 3 roses grow.",
  );
  expect(mask.show(hidden)).toBe(text);
});
