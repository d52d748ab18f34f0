/** Measures how quickly a resident who moves out loses access. */
import type { CommunityFixture } from "./neighbours.ts";
import type { Body, Person } from "./product.ts";
import { measureAccessMs } from "./waits.ts";

/** The content that a resident has created, with one item of each type. `talk` is a conversation. */
export interface ResidentContent {
  ticket: Body;
  post: Body;
  comment: Body;
  talk: Body;
}

export interface MoveOutResult extends ResidentContent {
  person: Person;
  /**
   * How long the resident's existing token still worked after the move-out was handled, in milliseconds. Any response
   * other than 404 counts as working.
   */
  allowedMs: number;
}

export async function createContent(
  { rest, unitId, bob }: CommunityFixture,
  person: Person,
): Promise<ResidentContent> {
  const client = rest.as(person);
  const ticketParams = {
    unitId,
    category: "other",
    title: "A tap",
    description: "It drips.",
  };
  const ticket = (await rest.ok(201, client.post("/tickets", ticketParams))).body;
  const post = (
    await rest.ok(201, client.post("/posts", { title: "Hello", body: "I am new here." }))
  ).body;
  const path = `/posts/${post.id}/comments`;
  const comment = (await rest.ok(201, client.post(path, { body: "Anybody there?" })))
    .body;
  const conversation = (
    await rest.ok(201, client.post("/conversations", { participantIds: [bob.id] }))
  ).body;
  await rest.ok(
    201,
    client.post(`/conversations/${conversation.id}/messages`, { body: "Hi Bob." }),
  );
  return { ticket, post, comment, talk: conversation };
}

/**
 * Moves a new resident in, lets the resident create content, and moves the resident out. Rejects if the resident lacks
 * access before the move-out, or never loses it afterwards.
 */
export async function moveInAndOut(
  fixture: CommunityFixture,
  name: string,
): Promise<MoveOutResult> {
  const { rest, buildingId } = fixture;
  const person = await fixture.moveIn(name);
  const content = await createContent(fixture, person);
  const { post, talk: conversation } = content;
  const paths = [
    `/buildings/${buildingId}`,
    `/posts/${post.id}`,
    `/posts?buildingId=${buildingId}`,
    `/posts/${post.id}/comments`,
    `/conversations/${conversation.id}`,
    `/conversations/${conversation.id}/messages`,
    `/members?buildingId=${buildingId}`,
    `/buildings/${buildingId}/resources`,
  ];
  for (const path of paths) await rest.ok(200, rest.as(person).get(path));
  await rest.moveOut(person);
  const accessDurationsMs = await Promise.all(
    paths.map((path) =>
      measureAccessMs(
        async () => (await rest.as(person).get(path)).status !== 404,
        `404 for ${path}`,
      ),
    ),
  );
  return { person, ...content, allowedMs: Math.max(...accessDurationsMs) };
}
