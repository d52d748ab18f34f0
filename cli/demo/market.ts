/** Two providers in the demo building: one with an open offer, one with a completed job. */

import { PROVIDERS, register } from "./accounts.ts";
import { type Account, isRefusal } from "./client.ts";
import { draw } from "./drawings.ts";
import { eventually } from "./repeat.ts";
import type { Stage } from "./stage.ts";

const FIRMS = {
  provider: {
    drawing: "windows",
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
    drawing: "shelves",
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

export async function market(stage: Stage): Promise<void> {
  const { resident, neighbour } = stage;
  const clara = await settle(stage, "provider");
  const hugo = await settle(stage, "handyman");
  const shelf = await ask(
    neighbour,
    hugo,
    "A shelf of two metres, and a lamp in the hall.",
  );
  await offer(hugo, shelf, "Shelf and lamp", 6_000, 4);
  const windows = await ask(resident, clara, "Six windows on the first floor.");
  await offer(clara, windows, "Six windows", 8_000, 2);
}

/** The resident accepts the offer for her windows, and pays with a test card. */
export async function paidJob({ client, password, resident }: Stage): Promise<void> {
  const quote = (await resident.call("GET", "/quotes?limit=100")).items.at(-1);
  // Where billing was added later, the offer may have been answered, or have expired.
  if (!["offered", "accepted"].includes(quote?.status)) return;
  const { jobId } = await resident.call("POST", `/quotes/${quote.id}/accept`, {
    offerVersion: 1,
  });
  if (!(await pay(resident, quote.id))) return;
  await eventually("The job", async () => {
    const { status } = await resident.call("GET", `/jobs/${jobId}`);
    return status === "payment_pending" ? undefined : status;
  });
  const clara = await client.login(PROVIDERS.provider.email, password);
  await clara.call("POST", `/jobs/${jobId}/transitions`, { to: "delivered" });
  await resident.call("POST", `/jobs/${jobId}/transitions`, { to: "completed" });
  await resident.call("POST", `/jobs/${jobId}/reviews`, {
    stars: 5,
    text: "On time, and spotless.",
  });
  await clara.call("POST", `/jobs/${jobId}/reviews`, { stars: 5 });
}

interface Firm {
  person: Account;
  listingId: string;
}

/** Registers a provider, has it verified by the manager, and publishes a service. */
async function settle(stage: Stage, who: keyof typeof PROVIDERS): Promise<Firm> {
  const { client, password, manager, buildingId } = stage;
  await register(stage, PROVIDERS[who]);
  const person = await client.login(PROVIDERS[who].email, password);
  const { profile, listing, drawing } = FIRMS[who];
  const { id } = await person.call("POST", "/providers", {
    ...profile,
    buildingIds: [buildingId],
  });
  await person.call("POST", `/providers/${id}/submit`);
  await manager.call("POST", `/providers/${id}/verify`);
  const { id: listingId } = await person.call("POST", "/listings", listing);
  await person.call(
    "POST",
    `/listings/${listingId}/photos?name=${drawing}.png`,
    await draw(drawing),
  );
  return { person, listingId };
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

/** @returns false if payments are disabled, or this one has expired between two starts */
async function pay(payer: Account, quoteId: string): Promise<boolean> {
  const asked = async () =>
    (await payer.call("GET", `/payments?subjectId=${quoteId}`)).items[0];
  const { id, status } = await eventually("The payment", asked);
  if (["succeeded", "failed", "cancelled"].includes(status))
    return status === "succeeded";
  const confirmed = await payer
    .call("POST", `/payments/${id}/confirm`)
    .catch((error: unknown) => {
      if (!isRefusal(error)) throw error;
    });
  if (!confirmed?.payUrl) return false;
  const card = new URLSearchParams({ number: "4242424242424242", do: "pay" });
  await fetch(confirmed.payUrl, { method: "POST", body: card });
  return true;
}
