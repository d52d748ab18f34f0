/** Two providers in the demo building: one with an open offer, one with a completed job. */
import { type Account, eventually, register } from "./client.ts";

export const PROVIDERS = {
  provider: { email: "clara.clean@example.com", displayName: "Clara Clean" },
  handyman: { email: "hugo.handy@example.com", displayName: "Hugo Handy" },
} as const;

const FIRMS = {
  provider: {
    profile: {
      name: "Bright Windows",
      description: "Windows, stairs and flats, with our own ladders.",
      categories: ["cleaning"],
      phone: "+4930901820",
      business: { address: "Elm Street 2, Berlin", country: "DE", taxId: null },
    },
    listing: {
      title: "Windows cleaned",
      description:
        "Frames and panes, inside and outside. Six windows take about two hours.",
      category: "cleaning",
      priceFrom: 5_000,
      area: "Berlin",
    },
  },
  handyman: {
    profile: {
      name: "Handy Hugo",
      description: "Shelves, lamps, taps: what a flat needs.",
      categories: ["plumbing", "electrical", "other"],
      email: "hugo.handy@example.com",
      business: { address: "Oak Street 9, Berlin", country: "DE", taxId: null },
    },
    listing: {
      title: "Shelves and lamps put up",
      description: "I bring tools and dowels; you have the shelf.",
      category: "other",
      priceFrom: 3_500,
      area: "Berlin and Potsdam",
    },
  },
} as const;

const QUARTER_MS = 15 * 60_000;
const HOUR_MS = 4 * QUARTER_MS;

/** Two hours, this many days from now. */
function workTime(days: number): { from: string; to: string } {
  const from = Math.ceil(Date.now() / QUARTER_MS) * QUARTER_MS + days * 24 * HOUR_MS;
  return {
    from: new Date(from).toISOString(),
    to: new Date(from + 2 * HOUR_MS).toISOString(),
  };
}

interface Town {
  url: string;
  root: Account;
  password: string;
  buildingId: string;
}
type People = Record<"manager" | "resident" | "neighbour", Account>;

export async function market(
  town: Town,
  { manager, resident, neighbour }: People,
): Promise<void> {
  const [clara, hugo] = [
    await settle(town, manager, "provider"),
    await settle(town, manager, "handyman"),
  ];
  const shelf = await ask(
    neighbour,
    hugo,
    "A shelf of two metres, and a lamp in the hall.",
  );
  await offer(hugo, shelf, "Shelf and lamp", 6_000, 4);
  const windows = await ask(resident, clara, "Six windows on the first floor.");
  await offer(clara, windows, "Six windows", 8_000, 2);
  const { jobId } = await resident.call("POST", `/quotes/${windows}/accept`, {
    offerVersion: 1,
  });
  if (!(await pay(resident, windows))) return;
  const isBooked = async () =>
    (await resident.call("GET", `/jobs/${jobId}`)).status === "booked" || undefined;
  await eventually("The job", isBooked);
  await clara.person.call("POST", `/jobs/${jobId}/transitions`, { to: "delivered" });
  await resident.call("POST", `/jobs/${jobId}/transitions`, { to: "completed" });
  await resident.call("POST", `/jobs/${jobId}/reviews`, {
    stars: 5,
    text: "On time, and spotless.",
  });
  await clara.person.call("POST", `/jobs/${jobId}/reviews`, { stars: 5 });
}

interface Firm {
  person: Account;
  listingId: string;
}

/** Registers a provider, has it verified by the manager, and publishes a service. */
async function settle(
  town: Town,
  manager: Account,
  who: keyof typeof PROVIDERS,
): Promise<Firm> {
  const { url, root, password, buildingId } = town;
  const person = await register(url, root, { ...PROVIDERS[who], password });
  const { profile, listing } = FIRMS[who];
  const { id } = await person.call("POST", "/providers", {
    ...profile,
    buildingIds: [buildingId],
  });
  await person.call("POST", `/providers/${id}/submit`);
  await manager.call("POST", `/providers/${id}/verify`);
  return { person, listingId: (await person.call("POST", "/listings", listing)).id };
}

const ask = async (
  customer: Account,
  { listingId }: Firm,
  description: string,
): Promise<string> =>
  (await customer.call("POST", "/quotes", { listingId, description })).id;

const offer = (
  { person }: Firm,
  quoteId: string,
  text: string,
  amount: number,
  inDays: number,
) =>
  person.call("POST", `/quotes/${quoteId}/offers`, {
    lines: [{ text, amount }],
    ...workTime(inDays),
  });

/** Pays with a test card. @returns false if payments are disabled */
async function pay(payer: Account, quoteId: string): Promise<boolean> {
  const asked = async () =>
    (await payer.call("GET", `/payments?subjectId=${quoteId}`)).items[0];
  const { id } = await eventually("The payment", asked);
  const payUrl = await payer.call("POST", `/payments/${id}/confirm`).then(
    (payment) => payment.payUrl,
    () => null,
  );
  if (!payUrl) return false;
  const card = new URLSearchParams({ number: "4242424242424242", do: "pay" });
  await fetch(payUrl, { method: "POST", body: card });
  return true;
}
