/**
 * Tests the AI features through the REST API, with the local rules and with an external provider that fails and
 * recovers.
 */

import { expect, it } from "@jest/globals";
import type { Body, Person } from "#harness/product";
import { fault, obedient } from "../../support/chat-server.ts";
import { HEATING, OF_THREAD, setUpAi } from "../../support/fixtures/ai.ts";
import { newStaff } from "../../support/fixtures/product.ts";

const {
  clock,
  world,
  rest,
  admin,
  home,
  server,
  ann,
  post,
  resultsOf,
  ask,
  summarise,
  hasResults,
  isIndexed,
} = await setUpAi();

it("a new ticket is moderated, triaged and summarised, and each result records provider, model and input hash", async () => {
  const sent = {
    unitId: home.unitId,
    category: "heating",
    title: "Cold",
    description: HEATING,
  };
  const { body } = await rest.ok(201, rest.as(ann).post("/tickets", sent));
  const found = await hasResults("ticket", body.id, 3);
  const made = { provider: new URL(server.url).host, model: "test-model", revision: 1 };
  for (const one of found)
    expect(one).toMatchObject({
      ...made,
      inputHash: expect.stringMatching(/^[0-9a-f]{64}$/),
    });
  expect(found.map(({ task }: Body) => task).sort()).toEqual([
    "moderation",
    "summary",
    "triage",
  ]);
  expect(server.heard).not.toContain("Ann");
});

it("a ticket is moderated again when its text changes, but not when only its category changes", async () => {
  const sent = {
    unitId: home.unitId,
    category: "other",
    title: "Damp",
    description: "The wall of the hall is damp.",
  };
  const { body } = await rest.ok(201, rest.as(ann).post("/tickets", sent));
  const judged = (revisions: number[]) =>
    rest.whenSettled(
      async () => {
        const items = await resultsOf("ticket", body.id);
        const found = items.filter(({ task }: Body) => task === "moderation");
        return (
          found
            .map(({ revision }: Body) => revision)
            .sort()
            .join() === revisions.join()
        );
      },
      `judgements of ${revisions.join(" and ")}`,
    );
  await judged([1]);
  await rest.ok(
    200,
    rest.as(home.manager).patch(`/tickets/${body.id}`, { category: "plumbing" }),
  );
  await rest.ok(
    200,
    rest.as(home.manager).patch(`/tickets/${body.id}`, { title: "Very damp" }),
  );
  await judged([1, 3]);
});

it("during an AI provider outage, users get rule-based answers, and queued posts are moderated after it recovers", async () => {
  server.behave = () => fault(503, "Overloaded.");
  const before = server.requests.length;
  const ids = [];
  for (const n of [1, 2, 3])
    ids.push(await post(`Notice ${n}`, `The elevator is inspected on ${n} May at 9:00.`));
  await rest.settled();
  expect(server.requests.length).toBeGreaterThan(before);
  await isIndexed("inspected", 3);
  for (const id of ids) expect(await resultsOf("post", id)).toEqual([]);
  // A question can't wait for the provider, so the local rules answer it.
  const { body } = await ask("When is the elevator inspected?");
  expect(body).toMatchObject({
    found: true,
    provider: "local",
    sources: [{ type: "post", id: ids[2] }],
  });
  expect(body.answer).toBe("The elevator is inspected on 3 May at 9:00.");
  const summary = await summarise(await post("Long", HEATING));
  expect(summary).toMatchObject({ status: 200, body: { provider: "local" } });

  server.behave = obedient;
  await clock.advance(61_000);
  for (const id of ids) await hasResults("post", id, 1);
  const answered = await ask("When is the elevator inspected?");
  expect(answered.body).toMatchObject({
    found: true,
    provider: new URL(server.url).host,
  });
  const moderationRequests = server.requests.filter(
    ({ user }) => user.includes("on 2 May") && !user.includes("question"),
  );
  expect(moderationRequests.length).toBeGreaterThanOrEqual(1);
});

it("a deleted user's ticket is processed by the built-in rules, so their name never reaches the AI provider", async () => {
  const unit = await rest.ok(
    201,
    rest
      .as(home.manager)
      .post(`/buildings/${home.buildingId}/units`, { name: "Z9", floor: 1 }),
  );
  const zoe = await rest.newPerson(admin, "Zoe");
  await rest.moveIn(zoe, home.manager, unit.body.id);
  server.behave = () => fault(503, "Overloaded.");
  const sent = {
    unitId: unit.body.id,
    category: "other",
    title: "Zoe writes",
    description: "Call Zoe, please.",
  };
  const { body } = await rest.ok(201, rest.as(zoe).post("/tickets", sent));
  const db = world.client.db(`${world.env.DB_PREFIX}_ai`);
  const failed = { "data.subject.id": body.id, lastError: { $ne: null } };
  await rest.whenSettled(
    () => db.collection("jobs").findOne(failed),
    "the first try, in vain",
  );
  await rest.ok(204, rest.as(zoe).delete("/users/me"));
  const gone = db.collection<{ _id: string }>("erased_people");
  await rest.whenSettled(() => gone.findOne({ _id: zoe.id }), "AI has heard of it");
  server.behave = obedient;
  await clock.advance(61_000);
  const found = await rest.whenSettled(async () => {
    const items = await resultsOf("ticket", body.id);
    return items.length > 0 ? items : null;
  }, "the judgement");
  expect(new Set(found.map(({ provider }: Body) => provider))).toEqual(
    new Set(["local"]),
  );
  expect(server.heard).not.toContain("Zoe");
});

it("staff and ordinary readers can't see the AI's results about a manager's post", async () => {
  const sam = await newStaff(rest, admin, "Sam", home.buildingId);
  const audience = { type: "unit", unitIds: [home.unitId] };
  const sent = {
    buildingId: home.buildingId,
    title: "Among us",
    body: HEATING,
    audience,
  };
  const { id } = (await rest.ok(201, rest.as(home.manager).post("/posts", sent))).body;
  await hasResults("post", id, 2);
  const seen = async (person: Person) =>
    (
      await rest.ok(
        200,
        rest.as(person).get(`/ai/results?subjectType=post&subjectId=${id}`),
      )
    ).body.items.length;
  expect([await seen(sam), await seen(ann)]).toEqual([0, 0]);
  expect((await rest.as(sam).get(`/posts/${id}`)).status).toBe(404);
});

it("a reporter reads the results about her ticket, but a removed caretaker not those about a ticket that he recorded", async () => {
  const carl = await newStaff(rest, admin, "Carl", home.buildingId);
  const sent = {
    unitId: home.unitId,
    category: "heating",
    title: "Cold",
    description: HEATING,
  };
  const report = async (person: Person): Promise<string> => {
    const { id } = (await rest.ok(201, rest.as(person).post("/tickets", sent))).body;
    await hasResults("ticket", id, 3);
    return id;
  };
  const count = async (person: Person, id: string): Promise<number> =>
    (await rest.ok(200, rest.as(person).get(`/ai/results?subjectId=${id}`))).body.items
      .length;
  const [own, recorded] = [await report(ann), await report(carl)];
  expect([await count(ann, own), await count(carl, recorded)]).toEqual([3, 3]);

  await rest.ok(
    204,
    rest.as(home.manager).delete(`/buildings/${home.buildingId}/staff/${carl.id}`),
  );
  await rest.renew(carl);
  expect(await count(carl, recorded)).toBe(0);
});

it("an edited post is moderated again, with a separate result for each revision", async () => {
  const id = await post("Edited", "The first text.");
  await hasResults("post", id, 1);
  await rest.ok(
    200,
    rest.as(home.manager).patch(`/posts/${id}`, { body: "The second text." }),
  );
  const found = await hasResults("post", id, 2);
  expect(found.map(({ revision }: Body) => revision).sort()).toEqual([1, 2]);
});

it("a thread is summarised automatically after ten comments, and the summary is shown with the post", async () => {
  const id = await post("Cellar", HEATING);
  for (let n = 1; n <= 10; n++)
    await rest.ok(
      201,
      rest.as(ann).post(`/posts/${id}/comments`, {
        body: `Comment ${n}: the pump is the reason.`,
      }),
    );
  const found = await rest.whenSettled(async () => {
    const items = await resultsOf("post", id);
    return items.find((one: Body) => OF_THREAD.test(one.id));
  }, "the summary of the conversation");
  expect(found).toMatchObject({
    summary: expect.stringMatching(/^In short/),
    sources: [{ type: "post", id }],
  });
  await rest.settled();
  expect((await rest.as(ann).get(`/posts/${id}`)).body.summary?.text).toBe(found.summary);
});

it("a summary is reused until its thread changes, and is deleted with its post", async () => {
  const id = await post("Roof", HEATING);
  await hasResults("post", id, 2);
  const summaries = () =>
    server.requests.filter(({ user }) => "parts" in JSON.parse(user)).length;
  const before = summaries();
  const [one, two] = [1, 2].map(() => summarise(id));
  expect([(await one)?.body.id, (await two)?.body.id]).toEqual([
    `post/${id}/1/summary`,
    `post/${id}/1/summary`,
  ]);
  expect(summaries()).toBe(before);
  await rest.ok(
    201,
    rest.as(ann).post(`/posts/${id}/comments`, { body: "The pump is the reason." }),
  );
  const more = await rest.ok(200, summarise(id));
  expect(more.body.id).toMatch(OF_THREAD);
  const { items } = (await rest.as(ann).get(`/posts/${id}/comments`)).body;
  await rest.ok(
    200,
    rest.as(ann).patch(`/comments/${items[0].id}`, { body: "The boiler is the reason." }),
  );
  const afterEdit = await rest.ok(200, summarise(id));
  expect(afterEdit.body.id).toMatch(OF_THREAD);
  expect(afterEdit.body.id).not.toBe(more.body.id);
  await rest.ok(204, rest.as(home.manager).delete(`/posts/${id}`));
  await rest.whenSettled(
    async () =>
      (await resultsOf("post", id)).every(({ task }: Body) => task !== "summary"),
    "no summary",
  );
  expect((await summarise(id)).status).toBe(404);
});

it("a short post gets no summary, and a question that no stored text answers is referred to the building's management", async () => {
  const id = await post("Short", "The bins are out.");
  expect(await summarise(id)).toMatchObject({
    status: 409,
    body: { code: "NOTHING_TO_SUMMARISE" },
  });
  const { body } = await ask("Who has won the chess championship?");
  expect(body).toMatchObject({
    found: false,
    sources: [],
    answer: expect.stringMatching(/Lime.*management/),
  });
});

it("an AI answer cites a post that contains the answer, but not a post that only asks the same question", async () => {
  const question = "When does the sauna open?";
  await post(question, "Hello, does anybody know when the sauna opens? Thank you!");
  await isIndexed("sauna", 1);
  expect((await ask(question)).body).toMatchObject({ found: false, sources: [] });
  const id = await post("Notice", "The sauna opens on Friday at 18:00.");
  await isIndexed("sauna", 2);
  expect((await ask(question)).body).toMatchObject({
    found: true,
    sources: [{ type: "post", id }],
  });
});

it("invalid questions get 422 and never reach the provider", async () => {
  const questions = () =>
    server.requests.filter(({ user }) => "question" in JSON.parse(user)).length;
  const before = questions();
  for (const question of ["", " ", "x".repeat(501), "a\u0000b", 7])
    expect(
      (
        await rest
          .as(ann)
          .post("/ai/questions", { buildingId: home.buildingId, question })
      ).status,
    ).toBe(422);
  expect(
    (await rest.as(ann).post("/ai/summaries", { type: "message", id: home.unitId }))
      .status,
  ).toBe(422);
  expect(questions()).toBe(before);
});
