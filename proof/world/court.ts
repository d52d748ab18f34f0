/** A fixture building with a paid court, and helpers to book it. */
import { readBooks } from "./books.ts";
import type { World } from "./cluster.ts";
import type { Till } from "./paying.ts";
import type { Body, Person, Rest } from "./product.ts";
import { waitFor } from "./waits.ts";

const HOUR = 3_600_000;
const ALWAYS = [{ days: [1, 2, 3, 4, 5, 6, 7], from: "00:00", to: "24:00" }];

export interface Court {
  admin: Person;
  manager: Person;
  buildingId: string;
  unitId: string;
  /** Creates a resident. */
  moveIn(name: string): Promise<Person>;
  /** Creates a court that costs 12.00 an hour, unless `rules` override that. */
  newCourt(rules?: object): Promise<Body>;
  /** Books one hour, starting `inHours` from now. */
  book(person: Person, court: Body, inHours?: number): Promise<Body>;
  /** Booked and paid. */
  bookPaid(
    person: Person,
    court: Body,
    inHours?: number,
  ): Promise<{ booking: Body; paymentId: string }>;
  /** Polls a resource as the administrator until `fits` holds. */
  until(path: string, fits: (body: Body) => unknown, what: string): Promise<Body>;
  becomes(path: string, status: string): Promise<Body>;
  /** Waits until the person has a notification with this title. */
  isTold(person: Person, title: string): Promise<unknown>;
}

export async function openCourt(till: Till, clock = () => new Date()): Promise<Court> {
  const { rest } = till;
  const admin = await rest.admin();
  const house = await rest.newBuilding(admin, "Lime");
  const { manager, buildingId, unitId } = house;
  const until: Court["until"] = (path, fits, what) => {
    let last: Body;
    return waitFor(
      async () => {
        ({ body: last } = await rest.as(admin).get(path));
        return fits(last) ? last : undefined;
      },
      { message: () => `${path} ${what}; it is ${JSON.stringify(last)}` },
    );
  };
  const court: Court = {
    admin,
    manager,
    buildingId,
    unitId,
    moveIn: async (name) => {
      const person = await rest.newPerson(admin, name);
      await rest.moveIn(person, manager, unitId);
      return person;
    },
    newCourt: async (rules = {}) => {
      const asked = {
        name: "Court",
        kind: "court",
        unit: "hour",
        openingHours: ALWAYS,
        price: 1_200,
        ...rules,
      };
      return (
        await rest.ok(
          201,
          rest.as(manager).post(`/buildings/${buildingId}/resources`, asked),
        )
      ).body;
    },
    book: async (person, { id }, inHours = 48) => {
      const from = (Math.floor(clock().getTime() / HOUR) + inHours) * HOUR;
      const span = {
        from: new Date(from).toISOString(),
        to: new Date(from + HOUR).toISOString(),
      };
      return (
        await rest.ok(201, rest.as(person).post("/bookings", { resourceId: id, ...span }))
      ).body;
    },
    bookPaid: async (person, what, inHours) => {
      const booking = await court.book(person, what, inHours);
      const paymentId = await till.payFor(person, booking.id);
      const to = what.needsApproval ? "pending_approval" : "confirmed";
      return { booking: await court.becomes(`/bookings/${booking.id}`, to), paymentId };
    },
    until,
    becomes: (path, status) =>
      until(path, (body) => body.status === status, `to be ${status}`),
    isTold: (person, wanted) =>
      waitFor(
        async () =>
          (await rest.as(person).get("/notifications?limit=100")).body.items.some(
            ({ title }: Body) => title === wanted,
          ),
        { message: `"${wanted}" for ${person.email}` },
      ),
  };
  return court;
}

/** Asserts that the ledger sums to 0, that stored balances match the postings, and that the provider agrees. */
export async function expectBooksToBalance(
  { client, env }: World,
  rest: Rest,
  admin: Person,
): Promise<void> {
  const rebuilt = (
    await rest.ok(200, rest.as(admin).post("/ops/billing/trial-balance/rebuild"))
  ).body;
  const balance = (await rest.ok(200, rest.as(admin).get("/ops/billing/trial-balance")))
    .body;
  if (rebuilt.postings === 0)
    throw new Error("There are no postings: nothing was checked.");
  if (rebuilt.corrected.length > 0 || !balance.balanced)
    throw new Error(JSON.stringify({ rebuilt, balance }));
  const [billing, booking] = ["billing", "booking"].map((name) =>
    client.db(`${env.DB_PREFIX}_${name}`),
  );
  if (!billing || !booking) throw new Error("There is no database.");
  // A credit note that was asked for while its invoice was being issued is tried again a second later.
  let faults: string[] = [];
  await waitFor(
    async () => {
      faults = await readBooks(billing, booking);
      return faults.length === 0;
    },
    { message: () => faults.join("\n") },
  );
  await waitFor(
    async () => {
      const { checked, items } = (
        await rest.ok(200, rest.as(admin).get("/ops/billing/reconciliation?limit=100"))
      ).body;
      return checked > 0 && items.length === 0;
    },
    { message: "the provider to have the same payments" },
  );
}
