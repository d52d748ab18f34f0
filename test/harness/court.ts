/** A test fixture: a building with a sports court that costs money, and helpers to book that court. */
import { loadBookFaults } from "./books.ts";
import type { World } from "./cluster.ts";
import type { PaymentClient } from "./paying.ts";
import type { Body, Person, Rest } from "./product.ts";
import { waitFor } from "./waits.ts";

const HOUR_MS = 3_600_000;
const ALWAYS_OPEN = [{ days: [1, 2, 3, 4, 5, 6, 7], from: "00:00", to: "24:00" }];

export interface CourtFixture {
  admin: Person;
  manager: Person;
  buildingId: string;
  unitId: string;
  /** Creates a user, and makes that user a resident of the building. */
  moveIn(name: string): Promise<Person>;
  /** Creates a court that costs 12.00 an hour, unless `rules` override that. */
  newCourt(rules?: object): Promise<Body>;
  /** Books one hour, starting `inHours` from now. */
  book(person: Person, court: Body, inHours?: number): Promise<Body>;
  /**
   * Books one hour and pays for it. Waits until the booking is confirmed, or awaits approval if the court requires
   * that.
   */
  bookPaid(
    person: Person,
    court: Body,
    inHours?: number,
  ): Promise<{ booking: Body; paymentId: string }>;
  /** Polls the path as the administrator until `predicate` accepts the response body, and returns that body. */
  until(
    path: string,
    predicate: (body: Body) => unknown,
    description: string,
  ): Promise<Body>;
  becomes(path: string, status: string): Promise<Body>;
  /** Waits until the person has a notification with this title. */
  isTold(person: Person, title: string): Promise<unknown>;
}

export async function createCourtFixture(
  paymentClient: PaymentClient,
  clock = () => new Date(),
): Promise<CourtFixture> {
  const { rest } = paymentClient;
  const admin = await rest.admin();
  const building = await rest.newBuilding(admin, "Lime");
  const { manager, buildingId, unitId } = building;
  const until: CourtFixture["until"] = (path, predicate, description) => {
    let lastBody: Body;
    return waitFor(
      async () => {
        ({ body: lastBody } = await rest.as(admin).get(path));
        return predicate(lastBody) ? lastBody : undefined;
      },
      { message: () => `${path} ${description}; it is ${JSON.stringify(lastBody)}` },
    );
  };
  const fixture: CourtFixture = {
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
      const resourceParams = {
        name: "Court",
        kind: "court",
        unit: "hour",
        openingHours: ALWAYS_OPEN,
        price: 1_200,
        ...rules,
      };
      return (
        await rest.ok(
          201,
          rest.as(manager).post(`/buildings/${buildingId}/resources`, resourceParams),
        )
      ).body;
    },
    book: async (person, { id }, inHours = 48) => {
      const from = (Math.floor(clock().getTime() / HOUR_MS) + inHours) * HOUR_MS;
      const span = {
        from: new Date(from).toISOString(),
        to: new Date(from + HOUR_MS).toISOString(),
      };
      return (
        await rest.ok(201, rest.as(person).post("/bookings", { resourceId: id, ...span }))
      ).body;
    },
    bookPaid: async (person, resource, inHours) => {
      const booking = await fixture.book(person, resource, inHours);
      const paymentId = await paymentClient.payFor(person, booking.id);
      const expectedStatus = resource.needsApproval ? "pending_approval" : "confirmed";
      return {
        booking: await fixture.becomes(`/bookings/${booking.id}`, expectedStatus),
        paymentId,
      };
    },
    until,
    becomes: (path, status) =>
      until(path, (body) => body.status === status, `to be ${status}`),
    isTold: (person, expectedTitle) =>
      waitFor(
        async () =>
          (await rest.as(person).get("/notifications?limit=100")).body.items.some(
            ({ title }: Body) => title === expectedTitle,
          ),
        { message: `"${expectedTitle}" for ${person.email}` },
      ),
  };
  return fixture;
}

/**
 * Asserts that the ledger sums to 0, that the stored balances match the postings, and that the payment provider has the
 * same payments as the product.
 */
export async function expectBooksToBalance(
  { client, env }: World,
  rest: Rest,
  admin: Person,
): Promise<void> {
  const rebuildResult = (
    await rest.ok(200, rest.as(admin).post("/ops/billing/trial-balance/rebuild"))
  ).body;
  const balance = (await rest.ok(200, rest.as(admin).get("/ops/billing/trial-balance")))
    .body;
  if (rebuildResult.postings === 0)
    throw new Error("There are no postings: nothing was checked.");
  if (rebuildResult.corrected.length > 0 || !balance.balanced)
    throw new Error(JSON.stringify({ rebuilt: rebuildResult, balance }));
  const [billingDb, bookingDb] = ["billing", "booking"].map((name) =>
    client.db(`${env.DB_PREFIX}_${name}`),
  );
  if (!billingDb || !bookingDb) throw new Error("There is no database.");
  // The books are polled because a credit note may still be missing. If it was requested while its invoice was being
  // issued, billing retries it a second later.
  let faults: string[] = [];
  await waitFor(
    async () => {
      faults = await loadBookFaults(billingDb, bookingDb);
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
