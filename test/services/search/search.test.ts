/** Tests the search service with tickets: access by building, typos and prefixes. */
import { expect, it } from "@jest/globals";
import schema from "../../../services/search/search.service.ts";
import { newActor } from "../../support/services/actors.ts";
import { ticketCreated } from "../../support/services/events.ts";
import { setUpService } from "../../support/services/service.ts";

const search = await setUpService(schema, {
  answers: { "residency.pendingBuildings": { buildingIds: [] } },
});

async function indexTicket() {
  const ticket = ticketCreated();
  await search.deliver("ticket.created", ticket);
  return { ...ticket, asManager: search.as(newActor("manager", ticket.buildingId)) };
}

it("a manager finds the tickets of their own building only", async () => {
  const { ticketId, asManager } = await indexTicket();
  await indexTicket();
  expect((await asManager("search.query", { q: "kitchen" })).items).toMatchObject([
    { type: "ticket", id: ticketId },
  ]);
});

it("finds a ticket by a mistyped word, but not by an unrelated word", async () => {
  const { ticketId, asManager } = await indexTicket();
  expect((await asManager("search.query", { q: "kitchn" })).items).toMatchObject([
    { id: ticketId },
  ]);
  expect((await asManager("search.query", { q: "zeppelin" })).items).toEqual([]);
});

it("a prefix search finds tickets in all of the manager's buildings, and in no others", async () => {
  const [first, second] = [await indexTicket(), await indexTicket(), await indexTicket()];
  const [firstManager, secondManager] = [first, second].map(({ buildingId }) =>
    newActor("manager", buildingId),
  );
  const asFirm = search.as({
    ...firstManager,
    roles: [...firstManager.roles, ...secondManager.roles],
  });
  const { items } = await asFirm("search.query", { q: "kit" });
  expect(items.map(({ id }) => id).sort()).toEqual(
    [first.ticketId, second.ticketId].sort(),
  );
});
