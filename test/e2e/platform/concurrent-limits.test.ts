/** Tests that limits hold when several requests race for the last free place. */
import { describe, expect, it } from "@jest/globals";
import { DAY_MS, newId } from "#backbone/basics";
import { WINDOW_CLEANING } from "#harness/market";
import { type ApiResponse, PNG } from "#harness/product";
import { Authenticator } from "../../support/authenticator.ts";
import { copyUpTo } from "../../support/copies.ts";
import { openHouse } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const ORIGIN = "https://app.example.com";
const CONCURRENT_REQUESTS = 5;

const { clock, world, rest, admin, buildingId, unitId, manager, ann, providerId } =
  await setUp(async (defer) => {
    const house = await openHouse(
      defer,
      {
        APP_URL: ORIGIN,
        PUSH_HOSTS: ["push.invalid"],
        RATE_LIMIT_AUTH_PER_MINUTE: 10_000,
      },
      {
        services: ["billing", "booking", "community", "marketplace", "stream", "tickets"],
      },
    );
    const { rest, admin, manager, buildingId, unitId } = house;
    const ann = await rest.newPerson(admin, "Ann");
    await rest.moveIn(ann, manager, unitId);
    const profile = { name: "Ann", categories: ["cleaning"], buildingIds: [buildingId] };
    const { id } = (await rest.ok(201, rest.as(ann).post("/providers", profile))).body;
    await rest.ok(200, rest.as(ann).post(`/providers/${id}/submit`));
    await rest.ok(200, rest.as(manager).post(`/providers/${id}/verify`));
    return { ...house, ann, providerId: id as string };
  });

const runConcurrently = <T>(
  make: (index: number) => Promise<T>,
  count = CONCURRENT_REQUESTS,
) => Promise.all(Array.from({ length: count }, (_, index) => make(index)));
const upload = (path: string, by = ann) => rest.as(by).call("POST", path, PNG);
const created = async (answer: Promise<ApiResponse>): Promise<string> =>
  (await rest.ok(201, answer)).body.id;

async function expectOneWinner(
  send: (index: number) => Promise<ApiResponse>,
  code: string,
) {
  const outcomes = (await runConcurrently(send)).map(({ status, body }) =>
    status === 201 ? "created" : body.code,
  );
  expect(outcomes.toSorted()).toEqual([
    ...Array(CONCURRENT_REQUESTS - 1).fill(code),
    "created",
  ]);
}

interface LimitCase {
  send: () => Promise<ApiResponse>;
  stored: [service: string, collection: string];
  filter: object;
  most: number;
  code: string;
  unique?: () => object;
}
async function expectLimit({ send, stored, filter, most, code, unique }: LimitCase) {
  await rest.ok(201, send());
  await copyUpTo(world, stored, filter, most - 1, unique);
  await expectOneWinner(send, code);
}

describe("limits under concurrent requests", () => {
  it("a user can't exceed 20 calendar feeds", () =>
    expectLimit({
      send: () => rest.as(ann).post("/calendar-feeds"),
      stored: ["booking", "feeds"],
      filter: { userId: ann.id },
      most: 20,
      code: "TOO_MANY_FEEDS",
      unique: () => ({ tokenHash: newId() }),
    }));

  it("a user can't exceed 50 uploads that are not attached to anything", () =>
    expectLimit({
      send: () => upload("/files?name=a.png"),
      stored: ["community", "content_files"],
      filter: { ownerId: ann.id },
      most: 50,
      code: "TOO_MANY_FILES",
    }));

  it("a ticket can't exceed 20 attachments", async () => {
    const ticket = { unitId, category: "other", title: "Tap", description: "It drips." };
    const ticketId = await created(rest.as(ann).post("/tickets", ticket));
    await expectLimit({
      send: () => upload(`/tickets/${ticketId}/attachments?name=a.png`),
      stored: ["tickets", "attachments"],
      filter: { ticketId },
      most: 20,
      code: "TOO_MANY_ATTACHMENTS",
    });
  });

  it("a building can't exceed 500 documents", () =>
    expectLimit({
      send: () =>
        upload(
          `/buildings/${buildingId}/documents?title=Rules&kind=house_rules&tell=false&name=a.png`,
          manager,
        ),
      stored: ["residency", "documents"],
      filter: { buildingId },
      most: 500,
      code: "BUILDING_DOCUMENTS_FULL",
    }));

  it("a provider can't exceed 20 documents", () =>
    expectLimit({
      send: () => upload(`/providers/${providerId}/documents?kind=insurance`),
      stored: ["marketplace", "documents"],
      filter: { providerId },
      most: 20,
      code: "DOCUMENTS_TOO_MANY",
    }));

  it("a listing can't exceed 10 photos, and a provider can't exceed 50 listings", async () => {
    const list = () => rest.as(ann).post("/listings", WINDOW_CLEANING);
    const listingId = await created(list());
    await expectLimit({
      send: () => upload(`/listings/${listingId}/photos?name=a.png`),
      stored: ["marketplace", "photos"],
      filter: { listingId },
      most: 10,
      code: "PHOTOS_TOO_MANY",
    });
    await expectLimit({
      send: list,
      stored: ["marketplace", "listings"],
      filter: { providerId },
      most: 50,
      code: "LISTINGS_TOO_MANY",
    });
  });

  it("a user can't exceed 20 passkeys", async () => {
    const as = rest.as(ann);
    const credentials = await runConcurrently(async () => {
      const asked = { currentPassword: ann.password };
      const { body } = await rest.ok(200, as.post("/users/me/passkeys/options", asked));
      return new Authenticator("app.example.com", ORIGIN).create(body.options);
    }, CONCURRENT_REQUESTS + 1);
    await expectLimit({
      send: () =>
        as.post("/users/me/passkeys", { name: "Phone", credential: credentials.pop() }),
      stored: ["iam", "passkeys"],
      filter: { userId: ann.id },
      most: 20,
      code: "TOO_MANY_PASSKEYS",
      unique: () => ({ id: newId() }),
    });
  });

  it("a user can't exceed five unverified residency claims", async () => {
    const as = rest.as(await rest.newPerson(admin, "Newcomer"));
    const units = `/buildings/${buildingId}/units`;
    const unitIds = await runConcurrently(
      (index) => created(rest.as(manager).post(units, { name: `B${index}` })),
      4 + CONCURRENT_REQUESTS,
    );
    const claim = () => as.post("/residencies", { unitId: unitIds.pop() });
    await runConcurrently(() => rest.ok(201, claim()), 4);
    await expectOneWinner(claim, "TOO_MANY_CLAIMS");
  });

  it("a user can't be named deputy twice for the same period", () => {
    const [from, to] = [1, 8].map((days) => new Date(clock().getTime() + days * DAY_MS));
    const holiday = { userId: ann.id, buildingIds: [buildingId], from, to };
    return expectOneWinner(
      () => rest.as(manager).post("/deputies", holiday),
      "DEPUTY_EXISTS",
    );
  });

  it("a user keeps at most 10 push subscriptions", async () => {
    // The example keys of RFC 8291.
    const keys = {
      p256dh:
        "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4",
      auth: "BTBZMqHH6r4Tts7J_aSIgg",
    };
    const person = await rest.newPerson(admin, "Paula");
    const as = rest.as(person);
    const endpoint = () => ({ endpoint: `https://push.invalid/${newId()}` });
    const subscribe = () =>
      created(as.post("/push-subscriptions", { ...endpoint(), keys }));
    await subscribe();
    const stored: LimitCase["stored"] = ["notifications", "push_subscriptions"];
    await copyUpTo(world, stored, { userId: person.id }, 9, endpoint);
    await runConcurrently(subscribe);
    expect((await as.get("/push-subscriptions")).body.items).toHaveLength(10);
  });

  it("a user can't open more than 10 event streams", async () => {
    const stop = new AbortController();
    const options = {
      headers: { authorization: `Bearer ${ann.token}` },
      signal: stop.signal,
    };
    const streams = await runConcurrently(
      () => fetch(`${rest.url}/api/v1/stream`, options),
      14,
    );
    stop.abort();
    expect(streams.map(({ status }) => status).toSorted()).toEqual([
      ...Array(10).fill(200),
      ...Array(4).fill(429),
    ]);
  });
});
