import { expect, it } from "@jest/globals";
import { describeInChromium, tabTo } from "../../support/fixtures/pages.ts";
import { DESK, look, setUpPortal } from "../../support/fixtures/portal.ts";

const { rest, admin, manager, unitId, buildingId, logIn } = await setUpPortal();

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
/** In the next week, so that the hour of the test does not matter. */
async function chooseAt(page, ...times) {
  await button(page, "The week after").click();
  await page.waitForURL(/from=/);
  await page.locator("[aria-label='The week before']:enabled").waitFor();
  for (const time of times) await page.getByRole("button", { name: time }).click();
}

describeInChromium("rooms", () => {
  it("a manager sets one up; a resident books it by keyboard, is approved, and cancels", async () => {
    const office = await logIn(manager, "/app/rooms", { viewport: DESK });
    await office.getByRole("link", { name: "Add a room" }).click();
    await office.getByLabel("Name").fill("Party room");
    await office.getByLabel("The management approves").check();
    await look(office, "room-new");
    await button(office, "Save").click();
    await office.getByRole("heading", { name: "Party room" }).waitFor();

    const ann = await newResident("Ann");
    const page = await logIn(ann, "/app/rooms");
    await look(page, "rooms");
    await page.getByRole("link", { name: "Party room" }).click();
    await chooseAt(page);
    for (const name of ["10:00", "12:00"]) {
      await tabTo(button(page, name));
      await page.keyboard.press("Enter");
    }
    await look(page, "room");
    await button(page, "Book").dblclick();
    await page.getByText("Waits for approval").waitFor();
    const { items } = (await rest.as(ann).get("/bookings")).body;
    expect(items.map(({ from, to }) => Date.parse(to) - Date.parse(from))).toEqual([
      3 * 3_600_000,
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
    await page.getByText("Cancelled").waitFor();
  });

  it("whoever finds a time taken waits for it, and books it when it becomes free", async () => {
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

  it("a new resident books in the first moment after joining", async () => {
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
});
