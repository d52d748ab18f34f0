/**
 * Creates the demo building, and plays one month of activity in it through the API. Everything that starts in the month
 * is also finished, as it would be in a real month long ago.
 */
import { DAY_MS, HOUR_MS } from "#backbone/basics";
import { demoAccounts, seedDemo } from "../../../cli/demo/demo.ts";
import type { TestClock } from "../clock.ts";
import { buildWorkSlot, Market } from "../market.ts";
import type { PaymentClient } from "../paying.ts";
import { ADMIN, type Body, type Person } from "../product.ts";

const PASSWORD = "a password of the demo";
const IBAN = "DE89370400440532013000";

type Role = "admin" | "manager" | "staff" | "resident" | "neighbour" | "provider";

export interface DemoBuilding {
  readonly till: PaymentClient;
  readonly people: Readonly<Record<Role, Person>>;
  readonly buildingId: string;
  /** The unit in which `people.resident` lives. */
  readonly unitId: string;
  readonly resourceId: string;
  readonly planId: string;
  readonly listing: Body;
}

type Send = (role: Role, request: string, body?: unknown) => Promise<Body>;

const createSender =
  ({ till: { rest }, people }: Pick<DemoBuilding, "till" | "people">): Send =>
  async (role, request, body) => {
    const [method = "", path = ""] = request.split(" ");
    const requestBody = body ?? (method === "GET" ? undefined : {});
    const response = await rest.as(people[role]).call(method, path, requestBody);
    if (response.status >= 300)
      throw new Error(`${request}: ${response.status} ${JSON.stringify(response.body)}`);
    return response.body;
  };

const formatToday = (): string =>
  new Intl.DateTimeFormat("en-CA", { timeZone: "Europe/Berlin" }).format(Date.now());

/**
 * Creates the demo building's long-lived data: people, units, bookable resources, providers and a charge plan. The
 * installation must be empty.
 */
export async function seedDemoBuilding(
  paymentClient: PaymentClient,
): Promise<DemoBuilding> {
  const { rest } = paymentClient;
  await seedDemo({ url: rest.url, admin: ADMIN, password: PASSWORD });
  const people = { admin: await rest.admin() } as Record<Role, Person>;
  for (const { role, email } of demoAccounts)
    if (role !== "handyman") people[role as Role] = await rest.login(email, PASSWORD);
  const send = createSender({ till: paymentClient, people });
  const [{ buildingId, unitId }] = (await send("resident", "GET /residencies")).items;
  const buildingPath = `/buildings/${buildingId}`;
  await send("manager", `PATCH ${buildingPath}/billing`, {
    country: "DE",
    taxId: "DE123456789",
    iban: IBAN,
    currency: "EUR",
    prefix: "LINDEN",
    taxRate: 1_900,
    taxCategory: "S",
    ownerName: "Linden Street Owners",
  });
  const plan = await send("manager", `POST ${buildingPath}/charge-plans`, {
    name: "House fee",
    basis: "unit",
    amount: 25_000,
    interval: "month",
    from: `${formatToday().slice(0, 7)}-01`,
  });
  const room = await send("manager", `POST ${buildingPath}/resources`, {
    name: "Guest room",
    kind: "room",
    unit: "hour",
    openingHours: [{ days: [1, 2, 3, 4, 5, 6, 7], from: "00:00", to: "24:00" }],
    price: 1_200,
  });
  await send("provider", "PUT /payout-account", { holder: "Clara Clean", iban: IBAN });
  const { items } = await send("resident", "GET /listings");
  const listing = items.find(({ category }: Body) => category === "cleaning");
  await rest.settled();
  return {
    till: paymentClient,
    people,
    buildingId,
    unitId,
    resourceId: room.id,
    planId: plan.id,
    listing,
  };
}

export async function simulateMonth(
  demoBuilding: DemoBuilding,
  clock: TestClock,
): Promise<void> {
  const send = createSender(demoBuilding);
  for (const simulate of [
    simulateRepairs,
    simulateCommunity,
    simulateBookings,
    simulateJob,
    simulateFees,
  ])
    await simulate(send, demoBuilding);
  // Skip 30 days, so that resolved tickets close, the bookings are over, and the provider's earnings become payable.
  await clock.advance(30 * DAY_MS);
  await demoBuilding.till.rest.renew(...Object.values(demoBuilding.people));
  await demoBuilding.till.rest.settled();
  for (const role of Object.keys(demoBuilding.people) as Role[])
    await send(role, "POST /notifications/read-all");
}

const TICKET_TEXTS = [
  ["plumbing", "The tap drips", "Water runs down the pipe under the sink."],
  ["heating", "No warm water", "The shower stays cold in the morning."],
  ["electrical", "A dead socket", "The socket beside the stove gives nothing."],
] as const;

async function simulateRepairs(
  send: Send,
  { buildingId, unitId, people }: DemoBuilding,
): Promise<void> {
  const ticketIds: string[] = [];
  for (const [category, title, description] of TICKET_TEXTS) {
    const ticketParams = { unitId, category, title, description };
    const { id } = await send("resident", "POST /tickets", ticketParams);
    await send("manager", `POST /tickets/${id}/assign`, { assigneeId: people.staff.id });
    await send("staff", `POST /tickets/${id}/transitions`, { to: "in_progress" });
    await send("staff", `POST /tickets/${id}/comments`, { body: "On my way." });
    ticketIds.push(id);
  }
  const incident = { title: "Work in the cellar", text: "We are at it.", ticketIds };
  const { id } = await send("staff", `POST /buildings/${buildingId}/incidents`, incident);
  await send("staff", `POST /incidents/${id}/resolve`, {
    resolution: "All works again.",
  });
  await send("resident", `POST /tickets/${ticketIds[0]}/rating`, { rating: 5 });
}

async function simulateCommunity(send: Send, { people }: DemoBuilding): Promise<void> {
  const notice = { kind: "announcement", title: "Bins", body: "They go out on Monday." };
  await send("manager", "POST /posts", notice);
  const post = { title: "A parcel", body: "Who has taken it in?" };
  const { id } = await send("neighbour", "POST /posts", post);
  await send("resident", `POST /posts/${id}/comments`, { body: "I have." });
  await send("resident", `POST /posts/${id}/flags`, { reason: "spam" });
  const { items } = await send("manager", "GET /moderation/cases?status=pending");
  for (const moderationCase of items.filter((moderationCase: Body) =>
    JSON.stringify(moderationCase).includes(id),
  ))
    await send("manager", `POST /moderation/cases/${moderationCase.id}/decision`, {
      decision: "approved",
    });
  const participantIds = [people.neighbour.id];
  const chat = await send("resident", "POST /conversations", { participantIds });
  for (const role of ["resident", "neighbour"] as const)
    await send(role, `POST /conversations/${chat.id}/messages`, { body: "Good day." });
  for (const role of ["resident", "neighbour"] as const)
    await send(role, `POST /conversations/${chat.id}/read`);
}

async function simulateBookings(
  send: Send,
  { resourceId, till: paymentClient, people }: DemoBuilding,
): Promise<void> {
  const book = (inDays: number): Promise<Body> => {
    const from = Math.floor(Date.now() / HOUR_MS) * HOUR_MS + inDays * DAY_MS;
    const span = { from: new Date(from), to: new Date(from + HOUR_MS) };
    return send("resident", "POST /bookings", { resourceId, ...span });
  };
  const paymentId = await paymentClient.payFor(people.resident, (await book(3)).id);
  await paymentClient.rest.settled();
  const refund = { amount: 200, reason: "goodwill" };
  await send("manager", `POST /payments/${paymentId}/refunds`, refund);
  await send("resident", `POST /bookings/${(await book(4)).id}/cancel`);
}

async function simulateJob(
  send: Send,
  { till: paymentClient, people, listing }: DemoBuilding,
): Promise<void> {
  const { resident, provider } = people;
  const market = new Market(paymentClient);
  const time = buildWorkSlot(new Date(), 7 * 24);
  const { id } = await market.booked(resident, provider, listing, time);
  await market.completed(resident, provider, id);
  for (const role of ["resident", "provider"] as const)
    await send(role, `POST /jobs/${id}/reviews`, { stars: 5 });
}

async function simulateFees(
  send: Send,
  { till: paymentClient, planId, buildingId }: DemoBuilding,
): Promise<void> {
  const period = formatToday().slice(0, 7);
  const run = await send("manager", `POST /charge-plans/${planId}/runs`, { period });
  await paymentClient.rest.settled();
  await send("manager", `POST /charge-runs/${run.id}/issue`);
  await paymentClient.rest.settled();
  const { items } = await send("manager", `GET /invoices?buildingId=${buildingId}`);
  const isOpen = ({ kind, status, rest: outstanding }: Body): boolean =>
    kind === "invoice" && status !== "draft" && outstanding > 0;
  for (const { id, rest: outstanding } of items.filter(isOpen))
    await send("manager", `POST /invoices/${id}/receipts`, {
      way: "cash",
      day: formatToday(),
      amount: outstanding,
      separate: true,
    });
}
