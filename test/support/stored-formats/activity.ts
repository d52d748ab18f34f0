/** Adds data to a recording of a release's stored format, beyond the demo's data, through the REST API. */
import { generate } from "otplib";
import { DAY_MS, HOUR_MS } from "#backbone/basics";
import { createPaymentClient } from "#harness/paying";
import { type Body, type Person, PNG, type Rest } from "#harness/product";
import { waitFor } from "#harness/waits";
import { MARK } from "./effects.ts";
import { PASSWORD, type Secrets } from "./recording.ts";

export interface House {
  rest: Rest;
  people: Record<"admin" | "manager" | "staff" | "resident" | "neighbour", Person>;
  buildingId: string;
  unitId: string;
}

/**
 * Sends a request such as "POST /tickets" as `person`, and returns the response body.
 * @throws Error if the release rejects the request
 */
export async function send(
  { rest }: House,
  person: Person,
  request: string,
  body: unknown = {},
  headers?: Record<string, string>,
): Promise<Body> {
  const [method = "", path = ""] = request.split(" ");
  const response = await rest.as(person).call(method, path, body, headers);
  if (response.status >= 300)
    throw new Error(`${request}: ${response.status} ${JSON.stringify(response.body)}`);
  return response.body;
}

/** Reports a ticket without `MARK`, because `readEffects` compares only the first page of the search for it. */
export const reportUnmarked = (house: House, title: string): Promise<Body> =>
  send(house, house.people.resident, "POST /tickets", {
    unitId: house.unitId,
    category: "other",
    title,
    description: "Größe, 大きさ and a 🙂.",
  });

export const report = (house: House, title: string): Promise<Body> =>
  reportUnmarked(house, `${title} ${MARK}`);

export async function book(house: House, name: string, price: number): Promise<Body> {
  const { manager, resident } = house.people;
  const openingHours = [{ days: [1, 2, 3, 4, 5, 6, 7], from: "00:00", to: "24:00" }];
  const rules = { name, kind: "room", unit: "hour", openingHours, price };
  const path = `/buildings/${house.buildingId}/resources`;
  const { id: resourceId } = await send(house, manager, `POST ${path}`, rules);
  const from = Math.floor(Date.now() / HOUR_MS) * HOUR_MS + 3 * DAY_MS;
  const span = { from: new Date(from), to: new Date(from + HOUR_MS) };
  return send(house, resident, "POST /bookings", { resourceId, ...span });
}

/** Causes events of residency, tickets, booking, community and iam. */
export async function causeEvents(house: House, label: string): Promise<void> {
  const { buildingId, people } = house;
  const { manager, staff, resident, neighbour } = people;
  const ticket = `/tickets/${(await report(house, label)).id}`;
  await send(house, manager, `POST ${ticket}/assign`, { assigneeId: staff.id });
  await send(house, staff, `POST ${ticket}/transitions`, { to: "in_progress" });
  await send(house, staff, `POST ${ticket}/comments`, { body: "On my way." });
  await book(house, `${label} ${MARK}`, 0);
  const post = { buildingId, title: `${label} ${MARK}`, body: "Who has seen it?" };
  const { id } = await send(house, neighbour, "POST /posts", post);
  await send(house, resident, `POST /posts/${id}/comments`, { body: "I have." });
  const units = `POST /buildings/${buildingId}/units`;
  const unit = await send(house, manager, units, { name: label, floor: 3 });
  const claim = { unitId: unit.id, relation: "owner" };
  await send(house, neighbour, "POST /residencies", claim);
  await send(house, resident, "PATCH /users/me", { displayName: `Rita ${label}` });
}

/** Adds the kinds of data that no release's demo creates. */
export async function seedHouse(house: House): Promise<void> {
  const { buildingId, people } = house;
  const { manager, staff, resident, neighbour } = people;
  const ticket = `/tickets/${(await report(house, "With a photo")).id}`;
  await send(house, resident, `POST ${ticket}/attachments?name=tap.png`, PNG, {
    "content-type": "application/octet-stream",
  });
  const note = { body: "The owner pays.", visibility: "internal" };
  await send(house, staff, `POST ${ticket}/comments`, note);
  await send(house, manager, `POST /buildings/${buildingId}/contacts`, {
    contacts: [{ email: "connie.contact@example.com", unit: "A 1.01" }],
  });
  const post = { buildingId, title: "Bicycles", body: "In the yard." };
  const { id } = await send(house, resident, "POST /posts", post, {
    "idempotency-key": "a-post-of-rita",
  });
  await send(house, resident, `PATCH /posts/${id}`, { body: "In the cellar." });
  await send(house, neighbour, `PUT /blocks/${staff.id}`);
  await send(house, manager, "PUT /notifications/preferences", {
    quietHours: { from: "23:00", to: "05:00" },
  });
}

/** Adds billing data. It is called only for releases that have billing. */
export async function charge(house: House): Promise<void> {
  const { rest, buildingId, people } = house;
  const { manager, resident } = people;
  const building = `/buildings/${buildingId}`;
  await send(house, manager, `PATCH ${building}/billing`, {
    country: "DE",
    taxId: "DE123456789",
    iban: "DE89370400440532013000",
    currency: "EUR",
    prefix: "LINDEN",
    taxRate: 1900,
    taxCategory: "S",
    ownerName: "Linden Street Owners",
  });
  const lines = [{ text: "Second key", unitPrice: 2_500 }];
  const draft = { buildingId, payerId: resident.id, lines };
  const { id } = await send(house, manager, "POST /invoices", draft);
  await send(house, manager, `POST /invoices/${id}/issue`);
  await send(house, manager, "POST /invoices", draft);
  const today = new Date().toISOString().slice(0, 10);
  const plan = await send(house, manager, `POST ${building}/charge-plans`, {
    name: "House fee",
    basis: "unit",
    amount: 25_000,
    interval: "month",
    from: `${today.slice(0, 7)}-01`,
  });
  const period = today.slice(0, 7);
  await send(house, manager, `POST /charge-plans/${plan.id}/runs`, { period });
  const receipt = { way: "cash", day: today, amount: 1_000 };
  await send(house, manager, `POST /invoices/${id}/receipts`, receipt);
  const booking = await book(house, "Guest room", 1_200);
  const payment = `/payments/${await createPaymentClient(rest).payFor(resident, booking.id)}`;
  await waitFor(
    async () =>
      (await rest.as(resident).get(`/bookings/${booking.id}`)).body.status ===
      "confirmed",
    { message: "the paid booking" },
  );
  await send(house, manager, `POST ${payment}/refunds`, {
    amount: 200,
    reason: "goodwill",
  });
  const clara = await rest.login("clara.clean@example.com", PASSWORD);
  await send(house, clara, "PUT /payout-account", {
    holder: "Clara Clean",
    iban: "DE89370400440532013000",
  });
}

/**
 * Adds a webhook endpoint with one delivery. It then disables the endpoint, so that tests that load the recording don't
 * send to its port.
 */
export async function addWebhook(house: House, url: string): Promise<void> {
  const { rest, buildingId, people } = house;
  const { manager } = people;
  const hook = { url, buildingIds: [buildingId], eventTypes: ["ticket.created"] };
  const { id } = await send(house, manager, "POST /webhook-endpoints", hook);
  const path = `/webhook-endpoints/${id}`;
  await report(house, "Told to a webhook");
  await waitFor(
    async () => (await rest.as(manager).get(`${path}/deliveries`)).body.items[0],
    { message: "the delivery of a webhook" },
  );
  await send(house, manager, `PATCH ${path}`, { status: "disabled" });
}

/**
 * Uploads files, and creates the secrets that the API shows only once. The release of format 1 has none of these
 * features.
 */
export async function addFilesAndSecrets(house: House): Promise<Secrets> {
  const { rest, buildingId, people } = house;
  const { manager, resident } = people;
  const rules = "documents?title=Rules&kind=house_rules&tell=false&name=rules.png";
  await send(house, manager, `POST /buildings/${buildingId}/${rules}`, PNG);
  await send(house, resident, "PUT /users/me/avatar", PNG);
  const clara = await rest.login("clara.clean@example.com", PASSWORD);
  const { items } = (await rest.as(resident).get("/listings")).body;
  const listing = items.find(({ title }: Body) => title === "Windows cleaned");
  await send(house, clara, `POST /listings/${listing.id}/photos?name=window.png`, PNG);
  const feed = await send(house, resident, "POST /calendar-feeds");
  const { key } = await send(house, manager, "POST /api-keys", {
    name: "Lift monitor",
    buildingIds: [buildingId],
    scopes: ["tickets:read"],
  });
  const hugo = await rest.login("hugo.handy@example.com", PASSWORD);
  const begin = "POST /users/me/second-factor";
  const { secret } = await send(house, hugo, begin, { currentPassword: PASSWORD });
  const code = await generate({ secret });
  const { recoveryCodes } = await send(house, hugo, `${begin}/confirm`, { code });
  return {
    apiKey: key,
    calendarPath: feed.url.split("/api/v1")[1],
    secondFactor: { email: hugo.email, secret, recoveryCode: recoveryCodes[0] },
  };
}
