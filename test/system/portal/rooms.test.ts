/** Tests booking rooms in the portal. */
import { expect, it } from "@jest/globals";
import { PNG } from "#harness/product";
import { describeInChromium, tabTo } from "../../support/fixtures/pages.ts";
import { DESK, look, setUpPortal } from "../../support/fixtures/portal.ts";
import {
  fill,
  inDialog,
  link,
  row,
  sees,
  submitDialog,
} from "../../support/fixtures/portal-steps.ts";

const house = await setUpPortal();
const { rest, clock, admin, manager, unitId, buildingId } = house;

// Sets the clock so that it is New Year's Eve in the building's time zone, and New Year's Day in the browser's.
const YEAR = new Date().getUTCFullYear() + 2;
await clock.setAhead(Date.parse(`${YEAR - 1}-12-31T13:10+01:00`) - Date.now());
await rest.renew(admin, manager);
async function logIn(person, path, options) {
  const page = await house.logIn(person, "/app/menu", {
    timezoneId: "Pacific/Auckland",
    ...options,
  });
  await page.clock.setSystemTime(clock());
  await page.goto(`${rest.url}${path}`);
  return page;
}

const button = (page, name) => page.getByRole("button", { name, exact: true }).last();
async function newResident(name) {
  const person = await rest.newPerson(admin, name);
  await rest.moveIn(person, manager, unitId);
  return person;
}
async function newRoom(name, rules = {}) {
  const openingHours = [{ days: [1, 2, 3, 4, 5, 6, 7], from: "08:00", to: "20:00" }];
  const room = { name, kind: "room", unit: "hour", openingHours, ...rules };
  return (
    await rest.ok(201, rest.as(manager).post(`/buildings/${buildingId}/resources`, room))
  ).body;
}
const book = async (person, { id }, from, to) =>
  (await rest.ok(201, rest.as(person).post("/bookings", { resourceId: id, from, to })))
    .body;
const day = (page, name) => page.getByRole("button", { name: new RegExp(` ${name}`) });
async function chooseAt(page, time) {
  await day(page, "8 January").click();
  await page.getByRole("heading", { name: "8 January" }).waitFor();
  await page.getByRole("button", { name: time }).click();
}

describeInChromium("room bookings", () => {
  it("a manager adds a room; a resident books it by keyboard, is approved, and cancels", async () => {
    const office = await logIn(manager, "/app/rooms", { viewport: DESK });
    await office.getByRole("link", { name: "Add a room" }).click();
    await office.getByLabel("Name").fill("Party room");
    await office.getByLabel("The management approves").check();
    const choose = (buffer) =>
      office
        .getByLabel("Choose a picture")
        .setInputFiles({ name: "a.png", mimeType: "image/png", buffer });
    await choose(Buffer.from("no picture"));
    await button(office, "Save").click();
    await office.getByText("This picture is damaged").waitFor();
    await choose(PNG);
    await look(office, "room-new");
    await button(office, "Save").click();
    await office.getByRole("heading", { name: "Party room" }).waitFor();

    const ann = await newResident("Ann");
    const page = await logIn(ann, "/app/rooms");
    await page.locator("li img").waitFor();
    expect(await page.getByRole("link", { name: "Party room" }).count()).toBe(1);
    await look(page, "rooms");
    await page.getByRole("link", { name: "Party room" }).click();
    await sees(page, "All times are in the building's time zone (Europe/Berlin).");
    await tabTo(day(page, "31 December: Free"));
    for (const key of ["ArrowRight", "PageDown", "ArrowDown", "ArrowLeft", "Enter"])
      await page.keyboard.press(key);
    await page.getByRole("heading", { name: `February ${YEAR}` }).waitFor();
    await page.getByRole("heading", { name: "7 February" }).waitFor();
    await tabTo(button(page, "10:00"));
    await page.keyboard.press("Enter");
    await tabTo(page.getByLabel("Until"));
    await page.keyboard.type("13");
    await look(page, "room");
    await button(page, "Book").dblclick();
    await page.getByText("Awaiting approval").waitFor();
    const { items } = (await rest.as(ann).get("/bookings")).body;
    expect(items).toMatchObject([
      { from: `${YEAR}-02-07T09:00:00.000Z`, to: `${YEAR}-02-07T12:00:00.000Z` },
    ]);

    await office.goto(`${rest.url}/app/bookings?status=pending_approval`);
    await office.getByRole("link", { name: "Party room" }).waitFor();
    await look(office, "bookings");
    await office.getByRole("link", { name: "Party room" }).click();
    await button(office, "Approve").click();
    await page.getByText("Confirmed").waitFor();
    await look(page, "booking");
    await button(page, "Cancel the booking").click();
    await page
      .getByRole("dialog")
      .getByRole("button", { name: "Cancel the booking" })
      .click();
    await page.getByRole("status").getByText("Cancelled").waitFor();
    await page.locator(".badge").getByText("Cancelled").waitFor();
  });

  it("a resident joins the waiting list for a taken slot, and books it when it becomes free", async () => {
    const { id } = await newRoom("Sauna");
    const [bob, cleo] = [await newResident("Bob"), await newResident("Cleo")];
    const first = await logIn(bob, `/app/rooms/${id}`);
    await chooseAt(first, "18:00");
    await button(first, "Book").click();
    await first.getByText("Confirmed").waitFor();
    const second = await logIn(cleo, `/app/rooms/${id}`);
    await chooseAt(second, "18:00");
    await button(second, "Join the waiting list").click();
    await second.getByText("On the waiting list").waitFor();
    await look(second, "waiting");
    await rest.ok(
      200,
      rest.as(bob).post(`/bookings/${first.url().split("/").at(-1)}/cancel`, {}),
    );
    await button(second, "Book").click();
    await second.getByText("Confirmed").waitFor();
  });

  it("the calendar shows a resident's own offer, books it, and clears its notification", async () => {
    const room = await newRoom("Hall", { minSlots: 2 });
    const hal = await newResident("Hal");
    const time = { from: `${YEAR}-01-08T18:00`, to: `${YEAR}-01-08T20:00` };
    const { id } = await book(manager, room, time.from, time.to);
    await rest.ok(201, rest.as(hal).post(`/resources/${room.id}/waiting`, time));
    await rest.ok(200, rest.as(manager).post(`/bookings/${id}/cancel`, {}));
    await rest.settled();
    const page = await logIn(hal, "/app/bookings");
    await sees(page, "Free for you");
    expect(await page.getByText("There are no bookings here.").count()).toBe(0);
    await page.goto(`${rest.url}/app/rooms/${room.id}`);
    const marking = page.waitForResponse("**/read-subjects");
    await chooseAt(page, "19:00 Kept for you");
    await marking;
    await button(page, "Book").click();
    await sees(page, "Confirmed");
    expect((await rest.as(hal).get("/bookings")).body.items).toMatchObject([
      { from: `${YEAR}-01-08T17:00:00.000Z` },
    ]);
    const { items } = (await rest.as(hal).get("/notifications")).body;
    expect(
      items.find(({ template }) => template === "booking_offered").readAt,
    ).not.toBeNull();
  });

  it("a manager closes a room for a period, decides on the listed bookings, and sets the cancellation terms", async () => {
    const room = await newRoom("Loft");
    const ida = await newResident("Ida");
    for (const date of ["08", "13", "15"])
      await book(ida, room, `${YEAR}-01-${date}T10:00`, `${YEAR}-01-${date}T11:00`);
    const office = await logIn(manager, `/app/rooms/${room.id}`);
    await button(office, "Close for a period").click();
    await fill(office, {
      "First day": `${YEAR}-01-11`,
      "Last day": `${YEAR}-01-13`,
      Note: "Painting",
    });
    await button(office, "Save").click();
    await sees(office, "This booking no longer fits");
    await office.getByLabel("Cancel them").check();
    // The answer was for one booking, so the longer period must be asked about again.
    await fill(office, { "Last day": `${YEAR}-01-17` });
    await button(office, "Save").click();
    await sees(office, "These 2 bookings no longer fit");
    await sees(office, /15 Jan.*Ida/);
    await office.getByLabel("Cancel them").check();
    await button(office, "Save").click();
    await sees(office, "Please fill in this field.");
    await office.getByLabel("Reason", { exact: true }).fill("We paint.");
    await submitDialog(office);
    await sees(office, /Closed: 11\s?–\s?17 Jan/);
    await rest.settled();
    const { items } = (await rest.as(ida).get("/bookings")).body;
    expect(items.map(({ status }) => status)).toEqual([
      "cancelled",
      "cancelled",
      "confirmed",
    ]);
    await button(office, "Open again").click();
    await row(office, "Painting").waitFor({ state: "detached" });

    await link(office, "Edit").click();
    await office.getByLabel("Hours before the start").last().fill("48");
    await office.getByLabel("Refund in %").last().fill("50");
    await button(office, "Save").click();
    await sees(office, "The cancellation terms contradict each other.");
    await office.getByLabel("Hours before the start").last().fill("2");
    await button(office, "Save").click();
    await button(office, "Close for a period").waitFor();
    expect((await rest.as(manager).get(`/resources/${room.id}`)).body).toMatchObject({
      exceptions: [],
      cancellation: [
        { hoursBefore: 24, refundPercent: 100 },
        { hoursBefore: 2, refundPercent: 50 },
      ],
    });
  });

  it("a manager cancels a resident's series from one of its bookings", async () => {
    const { id: resourceId } = await newRoom("Court");
    const series = {
      resourceId,
      from: `${YEAR}-01-08T10:00`,
      to: `${YEAR}-01-08T11:00`,
      every: "week",
      count: 2,
    };
    const { body } = await rest.ok(
      201,
      rest.as(await newResident("Jo")).post("/booking-series", series),
    );
    const office = await logIn(manager, `/app/bookings/${body.bookings[0].id}`);
    await link(office, "Show all dates").click();
    await inDialog(office, "Cancel all", { Reason: "The course has ended." });
    expect(await row(office, "Cancelled").count()).toBe(2);
  });

  it("a resident sees which dates of a weekly series are taken, and books the others", async () => {
    const room = await newRoom("Studio", {
      exceptions: [{ date: `${YEAR}-01-22`, hours: [] }],
    });
    await book(manager, room, `${YEAR}-01-15T11:00`, `${YEAR}-01-15T12:00`);
    const page = await logIn(await newResident("Liv"), `/app/rooms/${room.id}`);
    await chooseAt(page, "11:00");
    await page.getByLabel("Repeat").selectOption("4");
    await button(page, "Book 4 dates").click();
    await sees(page, /15 Jan: Taken/);
    await sees(page, /22 Jan: Closed/);
    await look(page, "series-conflicts");
    await button(page, "Book the other 2 dates").click();
    await row(page, /29 Jan.*11:00/).waitFor();
    expect(await row(page, "Confirmed").count()).toBe(2);
  });

  it("a series whose response was lost is not called unbooked, and a discarded change is not counted", async () => {
    const room = await newRoom("Atrium", {
      exceptions: [{ date: `${YEAR}-01-15`, hours: [] }],
    });
    const page = await logIn(await newResident("Uma"), `/app/rooms/${room.id}`);
    await chooseAt(page, "11:00");
    await page.getByLabel("Repeat").selectOption("3");
    await button(page, "Book 3 dates").click();
    await sees(page, /15 Jan: Closed/);
    await page.route("**/booking-series", async (request) => {
      await request.fetch();
      await request.abort();
    });
    await button(page, "Book the other 2 dates").click();
    await sees(page, "This may have been sent");
    expect(await page.getByRole("main").innerText()).not.toMatch(/nothing is booked/i);

    await page.unroute("**/booking-series");
    await page.getByLabel("Repeat").selectOption("5");
    await button(page, "Book 5 dates").click();
    await button(page, "Discard my change").click();
    await sees(page, "Dates booked: 2 of 3");
  });

  it("a new resident can book immediately after joining", async () => {
    const { id } = await newRoom("Workshop");
    const dan = await rest.newPerson(admin, "Dan");
    const { code } = (
      await rest.ok(201, rest.as(manager).post(`/units/${unitId}/codes`, {}))
    ).body;
    const page = await logIn(dan, "/app/menu");
    await page.goto(`${rest.url}/app/join#code=${code}`);
    await button(page, "Join your building").click();
    await page.getByRole("link", { name: "More" }).click();
    await page.getByRole("main").getByRole("link", { name: "Rooms" }).click();
    await page.getByRole("link", { name: "Workshop" }).click();
    await chooseAt(page, "11:00");
    await button(page, "Book").click();
    await page.getByText("Confirmed").waitFor();
    expect(
      (await rest.as(manager).get(`/bookings?resourceId=${id}`)).body.items,
    ).toHaveLength(1);
  });

  it("the calendar shows which days are taken, and a resident books nights across the end of a month", async () => {
    const openingHours = [{ days: [1, 2, 3, 4, 5, 6, 7], from: "15:00", to: "11:00" }];
    const room = await newRoom("Guest room", { unit: "day", capacity: 2, openingHours });
    await book(manager, room, `${YEAR}-01-02T15:00`, `${YEAR}-01-04T11:00`);
    await book(manager, room, `${YEAR}-01-03T15:00`, `${YEAR}-01-04T11:00`);
    const eve = await newResident("Eve");
    const page = await logIn(eve, `/app/rooms/${room.id}?day=${YEAR}-02-31`);
    for (const name of ["1 January: Free", "2 January: Partly taken", "3 January: Full"])
      await day(page, name).waitFor();
    await page.getByLabel("Until").selectOption("2");
    await look(page, "room-nights");
    await button(page, "Book").click();
    await sees(page, "Confirmed");
    expect((await rest.as(eve).get("/bookings")).body.items).toMatchObject([
      { from: `${YEAR - 1}-12-31T14:00:00.000Z`, to: `${YEAR}-01-02T10:00:00.000Z` },
    ]);
  });

  it("the form keeps the selection and shows an error when the slot was just taken; a booking can be moved", async () => {
    const room = await newRoom("Studio", { quotaPerWeek: 1 });
    const gil = await newResident("Gil");
    const page = await logIn(gil, `/app/rooms/${room.id}`);
    await chooseAt(page, "10:00");
    await page.getByLabel("Until").selectOption("12:00");
    await book(manager, room, `${YEAR}-01-08T11:00`, `${YEAR}-01-08T12:00`);
    await button(page, "Book").click();
    await button(page, "11:00 Taken").waitFor();
    const refusal = await page
      .getByRole("alert")
      .getByText("Somebody else has just booked this slot.")
      .elementHandle();
    await page.waitForFunction((element) => {
      const { x, bottom } = element.getBoundingClientRect();
      return element.contains(document.elementFromPoint(x + 20, bottom - 5));
    }, refusal);
    await button(page, "Next month").click();
    await sees(page, "Somebody else has just booked this slot.");
    await sees(page, /8 Jan.*10:00\s?–\s?12:00/);
    expect(await button(page, "Join the waiting list").count()).toBe(0);

    await book(gil, room, `${YEAR}-01-08T14:00`, `${YEAR}-01-08T16:00`);
    await book(gil, room, `${YEAR}-01-20T14:00`, `${YEAR}-01-20T16:00`);
    await page.goto(`${rest.url}/app/`);
    await link(page, "Studio").click();
    await link(page, "Move the booking").click();
    expect(await button(page, "10:00").isDisabled()).toBe(true);
    await button(page, "15:00 Yours").click();
    await look(page, "booking-move");
    await button(page, "Move the booking").click();
    await sees(page, "Confirmed");
    await page.goto(`${rest.url}/app/bookings`);
    expect(await row(page, "Studio").first().textContent()).toMatch(
      /8 Jan.*15:00\s?–\s?17:00/,
    );
  });

  it("staff who book for a resident see the payment deadline", async () => {
    const name = "Mehrgenerationengemeinschaftsraum";
    const { id } = await newRoom(name, { price: 600, currency: "EUR" });
    for (const person of ["Abe", "Zoe"]) await newResident(person);
    const office = await logIn(manager, `/app/rooms/${id}`, {
      viewport: { width: 1440, height: 300 },
    });
    await button(office, "18:00").click();
    const field = office.getByLabel("For", { exact: true });
    await field.selectOption("Zoe, A1");
    const [, ...names] = await field.locator("option").allTextContents();
    expect(names).toEqual(names.toSorted());
    await chooseAt(office, "10:00");
    await sees(office, "within 15 minutes");
    await button(office, "Book").click();
    await sees(office, "unless this person pays in the portal by");
    await office.goto(`${rest.url}/app/rooms/week?day=${YEAR}-01-08`);
    await link(office, "Zoe, A1 · Lapses unless paid by").waitFor();
    const cell = office.getByRole("rowheader", { name });
    expect(
      await cell.evaluate((element) => element.scrollWidth - element.clientWidth),
    ).toBe(0);
    await office.evaluate(() => scrollTo(0, document.body.scrollHeight));
    expect((await office.locator("thead").boundingBox()).y).toBeGreaterThanOrEqual(0);
  });

  it("staff book a room for a resident from the week view, and the resident ends the booking early", async () => {
    const room = await newRoom("Gym");
    const fay = await newResident("Fay");
    const office = await logIn(manager, "/app/rooms", { viewport: DESK });
    await link(office, "Week").click();
    await office.getByRole("button", { name: /^Book: Gym, .* 31 December/ }).click();
    await button(office, "14:00").click();
    await office.getByLabel("Until").selectOption("18:00");
    await office.getByLabel("For", { exact: true }).selectOption("Fay, A1");
    await look(office, "week-booking");
    await button(office.getByRole("dialog"), "Book").click();
    await link(office, "14:00 – 18:00 Fay, A1").waitFor();
    await look(office, "week");
    await link(office, "14:00 – 18:00 Fay, A1").click();
    await button(office, "Cancel the booking").waitFor();
    expect(await button(office, "Finish early").count()).toBe(0);

    await clock.advance(3_600_000);
    await rest.renew(admin, manager);
    const page = await logIn(fay, `/app/bookings/${office.url().split("/").at(-1)}`);
    await inDialog(page, "Finish early");
    await sees(page, "Was booked until");
    await look(page, "booking-finished");
    await book(manager, room, `${YEAR - 1}-12-31T15:00`, `${YEAR - 1}-12-31T18:00`);
  });
});
