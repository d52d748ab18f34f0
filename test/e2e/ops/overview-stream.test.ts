/** Tests the operators' event stream, GET /ops/overview: who may open it, what it sends, and when it ends. */
import { describe, expect, it } from "@jest/globals";
import { createTestClock } from "#harness/clock";
import { EventStreamClient } from "#harness/listener";
import { createProductWorld, type Person, startProduct } from "#harness/product";
import { OVERVIEW_PARTS } from "../../../services/ops/contract.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const path = "/ops/overview";
const TOKEN_LIFE_MS = 15 * 60_000;

const clock = createTestClock();

const { world, broker, rest, admin } = await setUp(async (defer) => {
  const world = await createProductWorld();
  defer(() => world.dispose());
  const { broker, rest } = await startProduct(world, { clock });
  const admin = await rest.admin();
  return { world, broker, rest, admin };
});

describe("operators' overview stream", () => {
  const watch = ({ token }: Person, query = "") =>
    EventStreamClient.open(rest, token, { path, query });
  const readEventData = async (listener: EventStreamClient, name: string) =>
    (await listener.hears(({ event }) => event === name, name)).data;
  const readEndReason = async (listener: EventStreamClient) => {
    await listener.ends();
    return (await readEventData(listener, "end")).reason;
  };
  const createObserver = async (name: string): Promise<Person> => {
    const person = await rest.newPerson(admin, name);
    await rest.ok(
      200,
      rest.as(admin).post(`/users/${person.id}/roles`, { role: "observer" }),
    );
    await rest.renew(person);
    return person;
  };

  it("returns 401 without a token, 403 without an operator role, and 422 for an unknown section of the overview", async () => {
    await rest.ok(401, rest.get(path));
    await rest.ok(403, rest.as(await rest.newPerson(admin, "Ann")).get(path));
    await rest.ok(422, rest.as(admin).get(`${path}?parts=secrets`));
  });

  it("a read-only operator receives all sections of the overview, or only the requested ones", async () => {
    const otto = await createObserver("Otto");
    const [some, all] = [await watch(otto, "?parts=queues"), await watch(otto)];
    for (const part of ["health", ...OVERVIEW_PARTS])
      expect(Object.keys(await readEventData(all, part))).toEqual(["value"]);
    expect(await readEventData(some, "queues")).toEqual(
      await readEventData(all, "queues"),
    );
    expect(new Set(some.heard.map(({ event }) => event))).toEqual(
      new Set(["ready", "health", "queues"]),
    );
  });

  it("a user can open ten streams, and logging out ends all of them", async () => {
    const olga = await createObserver("Olga");
    const tabs = await Promise.all(Array.from({ length: 10 }, () => watch(olga)));
    await rest.ok(429, rest.as(olga).get(path));
    await rest.ok(204, rest.as(olga).post("/auth/logout"));
    for (const tab of tabs) expect(await readEndReason(tab)).toBe("signed_out");
  });

  it("the stream ends when the observer role is revoked", async () => {
    const omar = await createObserver("Omar");
    const listener = await watch(omar);
    await rest.ok(204, rest.as(admin).delete(`/users/${omar.id}/roles/observer`));
    expect(await readEndReason(listener)).toBe("signed_out");
  });

  it("the stream ends when the access token expires", async () => {
    await clock.setAhead(2_000 - TOKEN_LIFE_MS);
    const reason = await readEndReason(await watch(await rest.admin()));
    await clock.setAhead(0);
    expect(reason).toBe("token_expired");
  });

  it("shutdown ends an open stream instead of waiting for it", async () => {
    const listener = await watch(admin);
    const since = performance.now();
    await broker.stop();
    expect(await readEndReason(listener)).toBe("restart");
    expect(performance.now() - since).toBeLessThan(world.env.REQUEST_TIMEOUT_MS);
  });
});
