/**
 * Tests how search and AI answers handle synonyms: from the built-in thesaurus, from the manager's list, and from a
 * model's rephrasing.
 */
import { beforeEach, expect, it } from "@jest/globals";
import type { Body } from "#harness/product";
import { type Behaviour, completion, obedient } from "../../support/chat-server.ts";
import { setUpAi } from "../../support/fixtures/ai.ts";

const { rest, admin, home, server, ann, post, ask } = await setUpAi();
const path = `/buildings/${home.buildingId}/synonyms`;
const office = rest.as(home.manager);
const hits = async (q: string): Promise<Body[]> =>
  (await rest.ok(200, rest.as(ann).get(`/search?q=${encodeURIComponent(q)}`))).body.items;
const titles = async (q: string) => (await hits(q)).map(({ title }) => title);

const oak = await rest.newBuilding(admin, "Oak");
await post("Works", "The elevator gets new cables.");
await post("Lift", "It stands still on Monday.");
await post("Keller", "Der Keller wird am 18. März 2027 entrümpelt.");
const chess = await post("Chess", "The chess club plays on Fridays.");
const forStaff = {
  kind: "announcement",
  title: "For staff",
  body: "The lift and the chess club have the secret wombat.",
  audience: { type: "role", roles: ["staff"] },
};
await rest.ok(201, office.post("/posts", forStaff));
await rest.settled();

beforeEach(() => {
  server.behave = obedient;
  server.requests.length = 0;
});

it("search finds and highlights synonyms in three languages, and ranks exact matches first", async () => {
  expect(await titles("elevator")).toEqual(["Works", "Lift"]);
  for (const q of ["Aufzug", "ліфти"]) expect(await titles(q)).toEqual(["Lift", "Works"]);
  expect((await hits("basement"))[0].snippet).toContain("<mark>Keller</mark>");
});

it("a manager's synonyms apply immediately, only in that building, and until they are removed", async () => {
  const groups = [["Dungeon", "cellar"]];
  await rest.ok(
    200,
    rest.as(oak.manager).call("PUT", `/buildings/${oak.buildingId}/synonyms`, { groups }),
  );
  expect(await titles("dungeon")).toEqual([]);
  expect((await office.get(path)).body).toMatchObject({ groups: [], version: 0 });
  await rest.ok(200, office.call("PUT", path, { groups }));
  expect((await office.get(path)).body).toMatchObject({ groups, version: 1 });
  expect(await titles("dungeon")).toEqual(["Keller"]);
  await rest.ok(412, office.call("PUT", path, { groups: [] }, { "if-match": '"7"' }));
  await rest.ok(200, office.call("PUT", path, { groups: [] }));
  expect(await titles("dungeon")).toEqual([]);
});

it("rejects a synonym group with a single word, a phrase, or special characters", async () => {
  for (const group of [["alone"], ["blue room", "lounge"], ["(.*", "lounge"]])
    await rest.ok(422, office.call("PUT", path, { groups: [group] }));
});

const rephrasing =
  (queries: string[], otherwise: Behaviour = obedient): Behaviour =>
  (request) =>
    request.system.includes('"queries"') ? completion({ queries }) : otherwise(request);

it("the AI rephrases a question that finds nothing, without seeing names, and the user gets only hits they may see", async () => {
  server.behave = rephrasing(["chess club", "Schachverein"]);
  const { body } = await ask(
    "Whom can Ann of Lime Street checkmate? Ask ann@example.com",
  );
  expect(body).toMatchObject({ found: true, sources: [{ id: chess }] });
  expect(body.provider).not.toBe("local");
  expect(server.heard).toContain("checkmate");
  expect(server.heard).not.toMatch(/\bAnn\b|Lime|example\.com|wombat/);
});

it("the AI does not rephrase a question that has search hits, and never rephrases a question twice", async () => {
  server.behave = rephrasing(["unicorns"]);
  expect((await ask("When is chess?")).body.found).toBe(true);
  expect(server.requests).toHaveLength(1);
  expect((await ask("Whom can I checkmate?")).body.found).toBe(false);
  expect(server.requests).toHaveLength(2);
});

it("if the AI's response is invalid, the rule-based fallback answers with a whole quoted sentence or not at all", async () => {
  const nonsense: Behaviour = () => completion({ nonsense: true });
  server.behave = nonsense;
  expect((await ask("Wann wird der Keller entrümpelt?")).body).toMatchObject({
    provider: "local",
    answer: "Der Keller wird am 18. März 2027 entrümpelt.",
  });
  expect((await ask("Whom can I checkmate?")).body).toMatchObject({ found: false });
  server.behave = rephrasing(["chess club"], nonsense);
  expect((await ask("Whom can I checkmate?")).body).toMatchObject({
    provider: "local",
    answer: "The chess club plays on Fridays.",
  });
});
