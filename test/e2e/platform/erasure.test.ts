/** Tests that account deletion and retention periods work as docs/operators/privacy.md describes. */
import { describe, expect, it } from "@jest/globals";
import { ERASED, SECOND_ERASURE_DELAY_MS } from "#backbone/support";
import { listDatabases } from "#harness/databases";
import { WINDOW_MS } from "#shared/access/attempt-limits";
import type { Contract } from "#shared/contract";
import { BACKBONE_RETENTION } from "#shared/domain/retention";
import { contracts } from "../../../services/contracts.ts";
import { STAFF_INVITATION_TTL_MS } from "../../../services/iam/invitations/staff-invitations.ts";
import { SESSION_TTL_MS } from "../../../services/iam/model.ts";
import { CHALLENGE_TTL_MS } from "../../../services/iam/passkeys/passkeys.ts";
import { doBusiness, names } from "../../support/fixtures/canary-business.ts";
import { openHouse } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { rest, world, clock, manager, buildingId, draftId, before, kept, found } =
  await setUp(async (defer) => {
    const house = await openHouse(defer);
    const { rest, world, clock } = house;
    /**
     * Returns each place where one of the person's names or addresses is stored, searching all collections of all
     * databases.
     */
    async function found(): Promise<{ name: string; place: string }[]> {
      const all = [];
      for (const db of await listDatabases(world.client, world.env.DB_PREFIX))
        for (const collection of await db.collections()) {
          const stored = JSON.stringify(await collection.find().toArray()).toLowerCase();
          for (const [name, text] of Object.entries(names))
            if (stored.includes(text.toLowerCase()))
              all.push({ name, place: collection.namespace });
        }
      return all;
    }
    const { person, draftId } = await doBusiness(house);
    const before = await found();
    await rest.ok(204, rest.as(person).delete("/users/me"));
    await clock.advance(SECOND_ERASURE_DELAY_MS + 1_000);
    const kept = await found();
    const office = rest.as(house.manager);
    for (const { id } of (await office.get(`/buildings/${house.buildingId}/contacts`))
      .body.items)
      await rest.ok(204, office.delete(`/contacts/${id}`));
    const units = [{ unitId: house.unitId, holders: null }];
    await rest.ok(
      200,
      office.call("PUT", `/buildings/${house.buildingId}/fee-units`, { units }),
    );
    await rest.settled();
    return { ...house, draftId, before, kept, found };
  });
const database = (service: string) =>
  world.client.db(`${world.env.DB_PREFIX}_${service}`);

describe("account deletion", () => {
  it("only the name and address that a manager entered for charging fees are kept", () => {
    expect(
      kept.map(({ name, place }) => `${name}: ${place.split(".")[1]}`).sort(),
    ).toEqual([
      "the address for fees: fee_units",
      "the name for fees: fee_units",
      "the name on the contact list: contacts",
    ]);
  });

  it("no database holds the person's names or addresses once a manager has also erased the records kept for fees", async () => {
    expect(new Set(before.map(({ name }) => name))).toEqual(new Set(Object.keys(names)));
    // Waits for the stored idempotency responses, which are blanked only after the erasing transaction.
    await rest.whenSettled(async () => {
      const databases = await listDatabases(world.client, world.env.DB_PREFIX);
      const waiting = databases.map((db) =>
        db.collection(ERASED).countDocuments({ answersWait: true }),
      );
      return (await Promise.all(waiting)).every((count) => count === 0);
    }, "the stored responses to be blanked");
    expect(await found()).toEqual([]);
  });

  it("the manager keeps an anonymised draft invoice with its amount, and readable notifications", async () => {
    const office = rest.as(manager);
    expect((await office.get(`/invoices/${draftId}`)).body).toMatchObject({
      status: "draft",
      payerId: null,
      buyer: { name: "Former resident", address: "1 Lime Street" },
      lines: [{ unitPrice: 100 }],
    });
    const inbox = JSON.stringify((await office.get("/notifications?limit=100")).body);
    expect(inbox).toContain("Somebody would like to work in your building");
  });

  it("the erasure leaves words that other texts also use in the search index, and keeps cached responses about other people", async () => {
    const { items } = (await rest.as(manager).get("/search?q=wind")).body;
    expect(items).toMatchObject([{ title: "Hello" }]);
    const kept = { answer: { $regex: '"name":"B2"' } };
    expect(
      await database("residency").collection("idempotency").countDocuments(kept),
    ).toBe(1);
  });
});

it("a word removed from the search vocabulary is added again if another text started using it at the same moment", async () => {
  const office = rest.as(manager);
  const post = async (title: string): Promise<string> =>
    (await rest.ok(201, office.post("/posts", { title, body: title }))).body.id;
  const [first, second] = [await post("Marzipan"), await post("Nougat")];
  await rest.settled();
  await rest.ok(204, office.delete(`/posts/${first}`));
  await rest.settled();
  const search = database("search");
  const places = () =>
    search.collection("vocabulary_1").distinct("building", { word: "marzipan" });
  expect(await places()).toEqual([]);
  // Simulates a concurrent transaction that still saw the word in the vocabulary, and therefore didn't add it again.
  await search
    .collection("documents_1")
    .updateOne({ refId: second }, { $set: { words: ["marzipan"] } });
  await clock.advance(SECOND_ERASURE_DELAY_MS + 1_000);
  expect(await places()).toEqual(["*", buildingId]);
});

describe("documented retention periods", () => {
  const SECONDS: Readonly<Record<string, number>> = {
    minute: 60,
    hour: 3_600,
    day: 86_400,
  };
  /**
   * The lifetimes of collections whose documents store their own expiry time, so that the TTL index doesn't show the
   * period.
   */
  const DOCUMENT_LIFE_MS: Readonly<Record<string, number>> = {
    sessions: SESSION_TTL_MS,
    staff_invitations: STAFF_INVITATION_TTL_MS,
    tries: WINDOW_MS,
    challenges: CHALLENGE_TTL_MS,
  };
  const statedPeriods = (contracts as readonly Contract[]).flatMap(
    ({ service, processing }) =>
      Object.entries({
        ...(service === "iam" && BACKBONE_RETENTION),
        ...processing?.expires,
      })
        .filter(([, { setting }]) => setting === undefined)
        .map(([name, { period }]) => ({ service, name, period })),
  );

  it.each(statedPeriods)(
    "$service.$name has one TTL index, and its documents expire after $period",
    async ({ service, name, period }) => {
      expect(period).toEqual(expect.any(String));
      const indexes = await database(service).collection(name).indexes();
      const lives = indexes.flatMap(({ expireAfterSeconds }) => expireAfterSeconds ?? []);
      const [, count = "0", unit = "day"] =
        /(\d+) (minute|hour|day)/.exec(period ?? "") ?? [];
      const own = DOCUMENT_LIFE_MS[name];
      const seconds = own === undefined ? lives[0] : own / 1_000;
      expect([lives.length, seconds]).toEqual([1, Number(count) * (SECONDS[unit] ?? 0)]);
    },
  );
});
