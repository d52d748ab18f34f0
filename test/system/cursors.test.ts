/**
 * Tests pagination: requests every list of the API one item at a time, and follows its cursors. The demo building
 * provides the items. A list in which no user sees two items has no cursor, and is not checked.
 */
import { expect, it } from "@jest/globals";
import { ADMIN, type Body, type Person, type Rest } from "#harness/product";
import { demoAccounts, seedDemo } from "../../cli/demo/demo.ts";
import { contracts } from "../../services/contracts.ts";
import { buildRoutes, type Route } from "../../services/gateway/routes.ts";
import { openProduct } from "../support/fixtures/product.ts";
import { setUp } from "../support/fixtures/set-up.ts";
import { allowServerErrors } from "../support/server-errors.ts";

// Allows 503 responses, because the demo tries to pay although no payment provider is configured.
allowServerErrors(503);

const password = "a password of the demo";
const lists = buildRoutes(contracts).filter(({ inQuery }) => inQuery.includes("cursor"));
/** Adds items to the lists in which the demo building has fewer than two. */
async function addTwoOfEach(rest: Rest, people: readonly Person[]): Promise<void> {
  const [, manager, , ...neighbours] = people as [Person, Person, Person, Person, Person];
  const as = rest.as(manager);
  const loadFirstId = async (path: string): Promise<string> =>
    (await as.get(path)).body.items[0].id;
  const buildingId = await loadFirstId("/buildings");
  const building = `/buildings/${buildingId}`;
  const unitId = await loadFirstId(`${building}/units`);
  const ticketId = await loadFirstId("/tickets");
  for (const [n, { id }] of neighbours.slice(0, 2).entries()) {
    const name = `Number ${n}`;
    const bodies = {
      [`${building}/staff-invitations`]: { email: `new${n}@example.com`, role: "staff" },
      [`${building}/common-areas`]: { name },
      [`${building}/teams`]: { name },
      [`${building}/incidents`]: { title: name, text: "The lift stands still." },
      [`/units/${unitId}/codes`]: {},
      [`/tickets/${ticketId}/comments`]: { body: name },
      "/ticket-views": { name },
      "/calendar-feeds": {},
      "/conversations": { participantIds: [id] },
      "/api-keys": { name, buildingIds: [buildingId], scopes: ["buildings:read"] },
    };
    for (const [path, body] of Object.entries(bodies))
      await rest.ok(201, as.post(path, body));
  }
}

const { rest, people } = await setUp(async (defer) => {
  const { rest, admin } = await openProduct(defer);
  await seedDemo({ url: rest.url, admin: ADMIN, password });
  const people = [admin];
  for (const { email } of demoAccounts) people.push(await rest.login(email, password));
  await addTwoOfEach(rest, people);
  await rest.settled();
  expect((await rest.as(admin).get("/ai/results")).body.items.length).toBeGreaterThan(1);
  return { rest, people };
});

const MAX_PAGES = 30;

/**
 * Follows a list's cursors as `person`, and checks each page.
 * @returns false if the first page has no cursor
 */
async function followCursors(person: Person, path: string): Promise<boolean> {
  const first = `${path}?limit=1${path === "/search" ? "&q=the" : ""}`;
  const cursors: string[] = [];
  let { body } = await rest.as(person).get(first);
  while (body.nextCursor && cursors.length < MAX_PAGES) {
    expect(cursors).not.toContain(body.nextCursor);
    cursors.push(body.nextCursor);
    const page = await rest
      .as(person)
      .get(`${first}&cursor=${encodeURIComponent(body.nextCursor)}`);
    expect([path, page.status, page.body.detail]).toEqual([path, 200, undefined]);
    body = page.body;
  }
  return cursors.length > 0;
}

/**
 * Returns the concrete paths of a list route. An `{id}` is filled with ids from the lists that are named like the
 * segment before it: `/tickets/{id}/comments` uses the ids from `/tickets`.
 */
async function resolvePaths({ path }: Route): Promise<string[]> {
  const parent = /(\/[\w-]+)\/\{id\}/.exec(path)?.[1];
  if (parent === undefined) return [path];
  const ids = new Set<string>();
  for (const list of lists.filter((route) => route.path.endsWith(parent)))
    for (const parentPath of await resolvePaths(list))
      for (const person of people.slice(0, 2)) {
        const { items = [] } = (await rest.as(person).get(parentPath)).body;
        for (const { id } of items as Body[]) ids.add(id);
      }
  return [...ids].map((id) => path.replace("{id}", id));
}

async function hasWorkingCursor(list: Route): Promise<boolean> {
  for (const path of await resolvePaths(list))
    for (const person of people) if (await followCursors(person, path)) return true;
  return false;
}

it("every paginated list accepts its own cursors, and never repeats one", async () => {
  const followed: string[] = [];
  for (const list of lists) if (await hasWorkingCursor(list)) followed.push(list.path);
  expect(followed.length).toBeGreaterThanOrEqual(30);
  // These lists must be among the checked ones, because their cursors are not plain ids.
  expect(followed).toEqual(
    expect.arrayContaining(["/ai/results", "/posts", "/ops/counts"]),
  );
});
