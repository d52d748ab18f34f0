/**
 * Tests the overview's weekly activity figures. Each figure must equal the number of rows in the matching filtered
 * list.
 */
import { expect, it } from "@jest/globals";
import { openHouse } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { rest, clock, admin, manager, buildingId, unitId } = await setUp((defer) =>
  openHouse(defer, {}, { services: ["tickets", "booking", "stream"] }),
);
const ann = await rest.newPerson(admin, "Ann");
await rest.moveIn(ann, manager, unitId);

const timeZone = "Europe/Berlin";
/** The Sunday on which the clocks go back next year. */
const november = new Temporal.PlainDate(new Date().getFullYear() + 1, 11, 1);
const sunday = november.subtract({ days: november.dayOfWeek });
const localTime = (days, hour = 0, minute = 0) =>
  new Date(
    sunday.add({ days }).toZonedDateTime({ timeZone, plainTime: { hour, minute } })
      .epochMilliseconds,
  ).toISOString();
async function setClockTo(time) {
  await clock.setAhead(Date.parse(time) - Date.now());
  await rest.renew(manager, ann);
}
const get = async (path, query) =>
  (await rest.ok(200, rest.as(manager).get(`${path}?${new URLSearchParams(query)}`)))
    .body;
async function post(path, body = {}, as = manager) {
  const { status, body: answer } = await rest.as(as).post(path, body);
  expect([status < 300, answer.code]).toEqual([true, undefined]);
  return answer;
}
const loadActivity = async () =>
  (await get("/overview", { buildingIds: buildingId, timeZone })).items[0].activity;

it("counts each ticket in the week it was opened, and in the week it was resolved or cancelled", async () => {
  const report = (title, category = "heating") =>
    post("/tickets", { unitId, category, title, description: "Since today." }, ann);
  async function move({ id }, ...steps) {
    for (const to of steps)
      await post(`/tickets/${id}/transitions`, {
        to,
        reason: "Done.",
        ...(to === "resolved" && { resolution: "Mended." }),
      });
  }
  await setClockTo(localTime(0, 23, 30));
  const [mended, dropped, reopened] = [
    await report("Mended"),
    await report("Dropped"),
    await report("Reopened", "noise"),
  ];
  await post(`/tickets/${mended.id}/merge`, {
    duplicateIds: [(await report("Twin")).id],
  });
  await setClockTo(localTime(1, 0, 30));
  await report("Late");
  await move(mended, "in_progress", "resolved");
  await move(dropped, "cancelled");
  await move(reopened, "in_progress", "resolved", "open");
  // By this time, the resolved ticket has been closed automatically.
  await setClockTo(localTime(9, 12));

  const { weeks, tickets, overdue } = await loadActivity();
  expect(weeks).toHaveLength(8);
  expect(weeks[5].to).toBe(sunday.toString());
  expect(tickets).toEqual({
    opened: [0, 0, 0, 0, 0, 3, 1, 0],
    ended: [0, 0, 0, 0, 0, 0, 2, 0],
    byCategory: { heating: 3, noise: 1 },
    resolved: 1,
    minutesToResolve: expect.closeTo(60, -1),
  });
  expect(overdue.map(({ title }) => title).sort()).toEqual(["Late", "Reopened"]);
  const list = async (query) =>
    (await get("/tickets", { buildingId, ...query })).items.map(({ title }) => title);
  expect(await list({ endedFrom: localTime(1), endedTo: localTime(8) })).toEqual([
    "Dropped",
    "Mended",
  ]);
  expect(await list({ endedFrom: localTime(8) })).toEqual([]);
  expect(await list({ endedTo: localTime(1) })).toEqual([]);
  expect(
    (await get("/overview", { buildingIds: buildingId })).items[0].activity,
  ).toBeUndefined();
});

it("room usage figures exclude cancelled bookings, and the unused time of bookings that ended early", async () => {
  await setClockTo(localTime(10, 8));
  const openingHours = [{ days: [1, 2, 3, 4, 5, 6, 7], from: "00:00", to: "24:00" }];
  const { id: resourceId } = await post(`/buildings/${buildingId}/resources`, {
    name: "Hall",
    kind: "room",
    unit: "hour",
    openingHours,
  });
  const book = (from, to) => post("/bookings", { resourceId, from, to }, ann);
  const [own, byStaff] = [
    await book(localTime(10, 9), localTime(10, 12)),
    await book(localTime(10, 13), localTime(10, 16)),
  ];
  await book(localTime(10, 12), localTime(10, 13));
  await book(localTime(14, 23), localTime(15, 2));
  await book(localTime(15, 9), localTime(15, 10));
  await post(
    `/bookings/${(await book(localTime(11, 9), localTime(11, 10))).id}/cancel`,
    {},
    ann,
  );
  await setClockTo(localTime(10, 10));
  await post(`/bookings/${own.id}/finish`, {}, ann);
  await setClockTo(localTime(10, 14));
  await post(`/bookings/${byStaff.id}/finish`);

  // The hall is open for 112 hours from its creation to the end of the week.
  const share = expect.closeTo(4 / 112, 3);
  expect((await loadActivity()).rooms).toEqual([
    { resourceId, name: "Hall", bookings: 4, minutes: expect.closeTo(240, -1), share },
  ]);
  const statuses = "confirmed,checked_in,completed";
  expect(
    (await get("/bookings", { resourceId, to: localTime(15), statuses })).items,
  ).toHaveLength(4);
  await rest.settled();
  const { items } = (await rest.as(ann).get("/notifications?limit=100")).body;
  expect(items.filter(({ title }) => title.endsWith("is completed"))).toMatchObject([
    { subject: { id: byStaff.id } },
  ]);
});
