/**
 * The building of one access history, and its people. The manager's spreadsheet lists the tenant Tom and the owner Paula
 * in flat A, and the owner Sam in flat B. Paula is listed without an address. Bea may buy B, or work as a provider. Nia lives in C and stays.
 * Pat is Tom's partner, and Uwe may get D or E. Cat is a caretaker, and Max and Mia are managers.
 */
import { DAY_MS } from "#backbone/basics";
import type { Body } from "#harness/product";
import { ATTEMPT_COUNTERS } from "#shared/access/attempt-limits";
import { openProduct } from "../fixtures/product.ts";
import type { Defer } from "../fixtures/set-up.ts";

const SERVICES = [
  "tickets",
  "ops",
  "billing",
  "booking",
  "community",
  "marketplace",
  "search",
  "stream",
];

export async function openOffice(defer: Defer, services = SERVICES) {
  const product = await openProduct(
    defer,
    { RATE_LIMIT_PER_MINUTE: 0, RATE_LIMIT_AUTH_PER_MINUTE: 0 },
    { services },
  );
  const { rest } = product;
  const requests: string[] = [];

  /** Sends a request, and logs in again if a change of roles or the moved clock has ended the session. */
  async function attempt(who, method: string, path: string, body?, headers?) {
    const send = () => rest.as(who).call(method, path, body, headers);
    let response = await send();
    if (response.status >= 500)
      throw new Error(`${path}: ${JSON.stringify(response.body)}`);
    if (response.status === 401) {
      await rest.renew(who);
      response = await send();
    }
    if (response.status < 300) requests.push(`${method} ${path}`);
    return response;
  }
  async function call(who, method: string, path: string, ...more): Promise<Body> {
    const { status, body } = await attempt(who, method, path, ...more);
    if (status >= 300) throw new Error(`${method} ${path}: ${JSON.stringify(body)}`);
    return body;
  }
  const getDay = (days: number) =>
    new Date(product.clock().getTime() + days * DAY_MS).toISOString().slice(0, 10);
  return { ...product, attempt, call, getDay, requests };
}

export async function buildHouse(office, run: number) {
  const { rest, admin, broker, call } = office;
  // All histories try revoked codes from one IP address, which would together reach its limit of wrong codes.
  await broker.backbone.database("residency").collection(ATTEMPT_COUNTERS).deleteMany({});
  const { id } = await call(admin, "POST", "/buildings", {
    name: `Ash ${run}`,
    address: "1 Ash Street",
    timeZone: "UTC",
  });
  const path = `/buildings/${id}`;
  const cast = {};
  const facts = {
    tom: { flat: "A" },
    paula: { flat: "A" },
    sam: { flat: "B" },
    bea: {},
    pat: {},
    uwe: {},
    nia: { flat: "C" },
    cat: { role: "staff" },
    mia: { role: "manager" },
    max: { role: "manager" },
  };
  for (const [name, { flat, role }] of Object.entries(facts)) {
    const account = await rest.newPerson(admin, `${name}-${run}`);
    // `keys` are the ways to get in that the person has had in their hands.
    cast[name] = { ...account, name, flat, role, keys: [], streams: [], secrets: [] };
    if (role)
      await call(admin, "POST", `/users/${account.id}/roles`, { role, buildingId: id });
  }
  await rest.settled();
  const rows = {
    tom: `A;Tom Berg;${cast.tom.email};tenant;2020-01-01`,
    paula: "A;Paula Paper;;owner;2020-01-01",
    sam: `B;Sam Seller;${cast.sam.email};owner;2020-01-01`,
    nia: `C;Nia Noll;${cast.nia.email};owner;2020-01-01`,
  };
  const importFile = (lines: object, query = "") =>
    call(
      cast.max,
      "POST",
      `${path}/import${query}`,
      ["unit;name;email;relation;from", ...Object.values(lines)].join("\n"),
      { "content-type": "text/csv" },
    );
  await importFile(rows);
  for (const name of ["D", "E"]) await call(cast.max, "POST", `${path}/units`, { name });
  const { id: roomId } = await call(cast.max, "POST", `${path}/resources`, {
    name: "Workshop",
    kind: "room",
    unit: "hour",
    openingHours: [{ days: [1, 2, 3, 4, 5, 6, 7], from: "08:00", to: "20:00" }],
  });
  const { items } = await call(cast.max, "GET", `${path}/units`);
  const flats = Object.fromEntries(items.map((unit) => [unit.name, unit.id]));

  /** Returns the person's entry in the list of people, unless they have left. */
  async function findEntry({ id: userId, name }) {
    const households = await call(cast.max, "GET", `${path}/people`);
    return households.items
      .flatMap(({ people }) => people)
      .find(
        (entry) =>
          entry.status !== "left" &&
          (entry.userId === userId || entry.name?.toLowerCase().startsWith(name)),
      );
  }
  return {
    ...office,
    id,
    path,
    cast,
    flats,
    rows,
    importFile,
    findEntry,
    roomId,
    bookingCount: 0,
  };
}
