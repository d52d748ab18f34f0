/** Measures how quickly a resident who moves out loses access. */
import type { Neighbours } from "./neighbours.ts";
import type { Body, Person } from "./product.ts";
import { allowedFor } from "./waits.ts";

/** A resident's content, one item of each kind. */
export interface Life {
  ticket: Body;
  post: Body;
  comment: Body;
  talk: Body;
}

export interface Departure extends Life {
  person: Person;
  /** For how long after the move-out was handled their existing token got anything but 404. */
  allowedMs: number;
}

export async function live(
  { rest, unitId, bob }: Neighbours,
  person: Person,
): Promise<Life> {
  const as = rest.as(person);
  const about = { unitId, category: "other", title: "A tap", description: "It drips." };
  const ticket = (await rest.ok(201, as.post("/tickets", about))).body;
  const post = (
    await rest.ok(201, as.post("/posts", { title: "Hello", body: "I am new here." }))
  ).body;
  const path = `/posts/${post.id}/comments`;
  const comment = (await rest.ok(201, as.post(path, { body: "Anybody there?" }))).body;
  const talk = (
    await rest.ok(201, as.post("/conversations", { participantIds: [bob.id] }))
  ).body;
  await rest.ok(201, as.post(`/conversations/${talk.id}/messages`, { body: "Hi Bob." }));
  return { ticket, post, comment, talk };
}

/** Moves a resident in, creates content, and moves them out. Rejects if access is missing before or remains afterwards. */
export async function comeAndGo(house: Neighbours, name: string): Promise<Departure> {
  const { rest, buildingId } = house;
  const person = await house.moveIn(name);
  const life = await live(house, person);
  const { post, talk } = life;
  const paths = [
    `/buildings/${buildingId}`,
    `/posts/${post.id}`,
    `/posts?buildingId=${buildingId}`,
    `/posts/${post.id}/comments`,
    `/conversations/${talk.id}`,
    `/conversations/${talk.id}/messages`,
    `/members?buildingId=${buildingId}`,
    `/buildings/${buildingId}/resources`,
  ];
  for (const path of paths) await rest.ok(200, rest.as(person).get(path));
  await rest.moveOut(person);
  const allowed = await Promise.all(
    paths.map((path) =>
      allowedFor(
        async () => (await rest.as(person).get(path)).status !== 404,
        `404 for ${path}`,
      ),
    ),
  );
  return { person, ...life, allowedMs: Math.max(...allowed) };
}
