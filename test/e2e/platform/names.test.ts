/** Tests that responses contain the current names of people, units and buildings, and a placeholder for deleted users. */
import { describe, expect, it } from "@jest/globals";
import type { Body } from "#harness/product";
import { waitFor } from "#harness/waits";
import { NAMES, type NameDoc } from "#shared/directory/name";
import { openHouse } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

/** A changed name must be visible everywhere within this time. */
const RENAME_DEADLINE_MS = 2_000;

const { broker, rest, manager, resident, buildingId, unitId, ticketId, booking, post } =
  await setUp(async (defer) => {
    const { broker, rest, admin, buildingId, unitId, manager } = await openHouse(
      defer,
      {},
      { services: ["booking", "community", "tickets"] },
    );
    const resident = await rest.newPerson(admin, "Ann");
    await rest.moveIn(resident, manager, unitId);
    const sent = { unitId, category: "other", title: "A tap", description: "It drips." };
    const ticketId = (await rest.ok(201, rest.as(resident).post("/tickets", sent))).body
      .id;
    await rest.ok(
      200,
      rest.as(manager).post(`/tickets/${ticketId}/assign`, { assigneeId: manager.id }),
    );
    await rest.ok(
      201,
      rest.as(resident).post(`/tickets/${ticketId}/comments`, { body: "The kitchen." }),
    );
    const openingHours = [{ days: [1, 2, 3, 4, 5, 6, 7], from: "00:00", to: "24:00" }];
    const sauna = { name: "Sauna", kind: "room", unit: "hour", openingHours };
    const { body: resource } = await rest.ok(
      201,
      rest.as(manager).post(`/buildings/${buildingId}/resources`, sauna),
    );
    const inTwoHours = (Math.floor(Date.now() / 3_600_000) + 2) * 3_600_000;
    const [from, to] = [inTwoHours, inTwoHours + 3_600_000].map((at) =>
      new Date(at).toISOString(),
    );
    const slot = { resourceId: resource.id, from, to };
    const booking = (await rest.ok(201, rest.as(resident).post("/bookings", slot))).body;
    const hello = { title: "Hello", body: "I am new here." };
    const post = (await rest.ok(201, rest.as(resident).post("/posts", hello))).body;
    return {
      broker,
      rest,
      manager,
      resident,
      buildingId,
      unitId,
      ticketId,
      booking,
      post,
    };
  });

describe("names in responses", () => {
  const ticket = async (person = manager): Promise<Body> =>
    (await rest.ok(200, rest.as(person).get(`/tickets/${ticketId}`))).body;
  const becomes = (expected: object, path = `/tickets/${ticketId}`): Promise<unknown> =>
    waitFor(
      async () => {
        const found = (await rest.ok(200, rest.as(manager).get(path))).body;
        return Object.entries(expected).every(([field, value]) => found[field] === value);
      },
      {
        deadlineMs: RENAME_DEADLINE_MS,
        message: `${path} to have ${JSON.stringify(expected)}`,
      },
    );

  it("ticket responses include the unit, building, reporter and assignee names, for residents and managers", async () => {
    const expected = {
      unitName: "A1",
      buildingName: "Lime",
      reporterName: "Ann",
      assigneeName: "Lime-manager",
    };
    for (const person of [resident, manager]) {
      expect(await ticket(person)).toMatchObject(expected);
      expect((await rest.as(person).get("/tickets")).body.items[0]).toMatchObject(
        expected,
      );
      expect(
        (await rest.as(person).get(`/tickets/${ticketId}/comments`)).body.items[0],
      ).toMatchObject({
        authorName: "Ann",
      });
    }
    const { body: csv } = await rest
      .as(manager)
      .get(`/tickets/export?buildingId=${buildingId}`);
    expect(csv).toContain("A1,Ann,Lime-manager");
  });

  it("booking responses include the user, unit and building names", async () => {
    const expected = { userName: "Ann", unitName: "A1", buildingName: "Lime" };
    expect(booking).toMatchObject(expected);
    expect((await rest.as(manager).get(`/bookings/${booking.id}`)).body).toMatchObject(
      expected,
    );
    expect((await rest.as(manager).get("/bookings")).body.items[0]).toMatchObject(
      expected,
    );
    expect(
      (await rest.ok(200, rest.as(resident).post(`/bookings/${booking.id}/cancel`))).body,
    ).toMatchObject(expected);
  });

  it("a renamed user, unit or building shows its new name in responses within two seconds", async () => {
    const bookingPath = `/bookings/${booking.id}`;
    await rest.ok(200, rest.as(resident).patch("/users/me", { displayName: "Anna" }));
    await Promise.all([
      becomes({ reporterName: "Anna" }),
      becomes({ userName: "Anna" }, bookingPath),
      becomes({ authorName: "Anna" }, `/posts/${post.id}`),
    ]);
    await rest.ok(200, rest.as(manager).patch(`/units/${unitId}`, { name: "A2" }));
    await Promise.all([
      becomes({ unitName: "A2" }),
      becomes({ unitName: "A2" }, bookingPath),
    ]);
    await rest.ok(
      200,
      rest.as(manager).patch(`/buildings/${buildingId}`, { name: "Linden" }),
    );
    await Promise.all([
      becomes({ buildingName: "Linden" }),
      becomes({ buildingName: "Linden" }, bookingPath),
    ]);
  });

  it("a name that a service has not cached is fetched on demand, and then kept up to date", async () => {
    const names = broker.backbone.database("tickets").collection<NameDoc>(NAMES);
    await names.deleteMany({});
    const expected = {
      unitName: "A2",
      buildingName: "Linden",
      reporterName: "Anna",
      assigneeName: "Lime-manager",
    };
    expect(await ticket()).toMatchObject(expected);
    expect(await names.countDocuments({})).toBe(4);
    await rest.ok(200, rest.as(resident).patch("/users/me", { displayName: "Ann" }));
    await becomes({ reporterName: "Ann" });
  });

  it("a deleted user's name is erased, and replaced by a placeholder in the reader's language", async () => {
    await rest.ok(204, rest.as(resident).delete("/users/me"));
    await rest.settled();
    expect((await ticket()).reporterId).toBeNull();
    expect((await ticket()).reporterName).toBe("Former resident");
    await rest.ok(200, rest.as(manager).patch("/users/me", { locale: "de-AT" }));
    await becomes({ reporterName: "Früherer Bewohner" });
    const kept = await broker.backbone
      .database("tickets")
      .collection<NameDoc>(NAMES)
      .findOne({ _id: resident.id });
    expect(kept?.name).toBeNull();
  });
});
