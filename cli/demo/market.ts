/** Creates two tradespeople in the demo building's marketplace. One has an open offer, and the other a completed job. */

import { PROVIDERS, register } from "./accounts.ts";
import { type Account, isPermanentRejection } from "./client.ts";
import type { DemoContext } from "./context.ts";
import { renderPicture } from "./drawings.ts";
import { waitForValue } from "./retry.ts";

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

const QUARTER_HOUR_MS = 15 * 60_000;
const HOUR_MS = 4 * QUARTER_HOUR_MS;

/** Returns a period of two hours that begins `days` days from now, rounded up to a quarter of an hour. */
function buildWorkPeriod(days: number): { from: string; to: string } {
  const from =
    Math.ceil(Date.now() / QUARTER_HOUR_MS) * QUARTER_HOUR_MS + days * 24 * HOUR_MS;
  return {
    from: new Date(from).toISOString(),
    to: new Date(from + 2 * HOUR_MS).toISOString(),
  };
}

export async function seedMarketplace(demo: DemoContext): Promise<void> {
  const { resident, neighbour } = demo;
  const clara = await createProvider(demo, "provider");
  const hugo = await createProvider(demo, "handyman");
  const shelf = await requestQuote(
    neighbour,
    hugo,
    "A shelf of two metres, and a lamp in the hall.",
  );
  await makeOffer(hugo, shelf, "Shelf and lamp", 6_000, 4);
  const windows = await requestQuote(resident, clara, "Six windows on the first floor.");
  await makeOffer(clara, windows, "Six windows", 8_000, 2);
}

/**
 * Lets the resident accept the offer for cleaning her windows, and pay with a test card. The job is then completed and
 * reviewed.
 */
export async function seedPaidJob({
  client,
  password,
  resident,
}: DemoContext): Promise<void> {
  const quote = (await resident.call("GET", "/quotes?limit=100")).items.at(-1);
  // If the billing service was enabled later, this step runs long after the offer was made. It is skipped if the offer
  // has meanwhile been declined or has expired.
  if (!["offered", "accepted"].includes(quote?.status)) return;
  const { jobId } = await resident.call("POST", `/quotes/${quote.id}/accept`, {
    offerVersion: 1,
  });
  if (!(await pay(resident, quote.id))) return;
  await waitForValue("The job", async () => {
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

interface DemoProvider {
  person: Account;
  listingId: string;
}

/** Registers a tradesperson, lets the manager verify them, and publishes their listing. */
async function createProvider(
  demo: DemoContext,
  providerKey: keyof typeof PROVIDERS,
): Promise<DemoProvider> {
  const { client, password, manager, buildingId } = demo;
  await register(demo, PROVIDERS[providerKey]);
  const person = await client.login(PROVIDERS[providerKey].email, password);
  const { profile, listing, drawing } = FIRMS[providerKey];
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
    await renderPicture(drawing),
  );
  return { person, listingId };
}

const requestQuote = async (
  customer: Account,
  { listingId }: DemoProvider,
  description: string,
): Promise<string> =>
  (await customer.call("POST", "/quotes", { listingId, description })).id;

const makeOffer = (
  { person }: DemoProvider,
  quoteId: string,
  text: string,
  amount: number,
  inDays: number,
) =>
  person.call("POST", `/quotes/${quoteId}/offers`, {
    lines: [{ text, amount }],
    ...buildWorkPeriod(inDays),
  });

/**
 * Pays for a quote with a test card.
 * @returns false if payments are disabled, or if the payment has expired while the demo was interrupted
 */
async function pay(payer: Account, quoteId: string): Promise<boolean> {
  const findPayment = async () =>
    (await payer.call("GET", `/payments?subjectId=${quoteId}`)).items[0];
  const { id, status } = await waitForValue("The payment", findPayment);
  if (["succeeded", "failed", "cancelled"].includes(status))
    return status === "succeeded";
  const confirmedPayment = await payer
    .call("POST", `/payments/${id}/confirm`)
    .catch((error: unknown) => {
      if (!isPermanentRejection(error)) throw error;
    });
  if (!confirmedPayment?.payUrl) return false;
  const card = new URLSearchParams({ number: "4242424242424242", do: "pay" });
  await fetch(confirmedPayment.payUrl, { method: "POST", body: card });
  return true;
}
