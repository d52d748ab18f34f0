/**
 * Adds the data that releases have from format 5 on: flats with dates, a payer who has deleted her user account, an
 * order by a building, and a failed job.
 */
import type { Person } from "#harness/product";
import { send } from "./activity.ts";
import type { Office } from "./books.ts";
import type { Release } from "./release.ts";

export async function addRecords(office: Office): Promise<void> {
  const { building, post, list, quiet } = office;
  await dateFlats(office);
  await deleteOwnersLogin(office);
  await orderForBuilding(office, "Rolf");
  const [carl] = await list(`${building}/payer-accounts?q=Carl`);
  await post(`/payer-accounts/${carl.id}/remind`, { way: "letter" });
  await quiet();
}

async function dateFlats(office: Office): Promise<void> {
  const { building, unitId, people, post, quiet } = office;
  const rows = [{ unit: "B1", share: 120, area: 64.5, staircase: "B", name: "Ben Late" }];
  await post(`${building}/import?validFrom=2080-02-01`, { rows });
  await quiet();
  await send(office, people.manager, `PATCH /units/${unitId}`, {
    share: 250,
    shareFrom: "2080-03-01",
  });
  await quiet();
}

async function deleteOwnersLogin(office: Office): Promise<void> {
  const { rest, building, people, post, quiet } = office;
  const { id: unitId } = await post(`${building}/units`, { name: "B2" });
  const owner = await rest.newPerson(people.admin, "Olga");
  const { code } = await post(`/units/${unitId}/codes`);
  const claim = { unitId, code, relation: "owner" };
  const { id, status } = await send(office, owner, "POST /residencies", claim);
  if (status === "pending") await post(`/residencies/${id}/verify`);
  await quiet();
  await rest.ok(204, rest.as(owner).call("DELETE", "/users/me"));
  await quiet();
}

/** Orders a job on account from a new provider with this name. */
export async function orderForBuilding(
  office: Office,
  name: string,
): Promise<{ provider: Person; jobId: string }> {
  const { rest, building, buildingId, people, post, quiet } = office;
  const { id, email, password } = await rest.newPerson(people.admin, name);
  await send(office, people.admin, `POST /users/${id}/roles`, {
    role: "provider",
    buildingId,
  });
  await quiet();
  const request = { userId: id, title: "Roof", description: "It leaks." };
  const quote = await post(`${building}/quotes`, request);
  const provider = await rest.login(email, password);
  await send(office, provider, `POST /quotes/${quote.id}/offers`, {
    lines: [{ text: "Tiles", amount: 80_000 }],
    from: "2080-01-15T08:00:00.000Z",
    to: "2080-01-15T10:00:00.000Z",
  });
  const order = { offerVersion: 1, onAccount: true };
  const { jobId } = await post(`/quotes/${quote.id}/accept`, order);
  await quiet();
  return { provider, jobId };
}

/** Stores a failed job with the release's own function, because no job of the product can be made to fail on request. */
export async function storeFailedJob(release: Release, { backbone }): Promise<void> {
  const { keepFailedJob } = await release.load("mixins/jobs/failed-jobs.ts");
  const job = { _id: "recorded/1", kind: "recorded", data: { n: 1 }, cause: {} };
  const failure = { service: "tickets", job, failures: 6, error: new Error("Broken.") };
  await backbone.store("tickets", {}).inTransaction((tx) => keepFailedJob(tx, failure));
}
