/**
 * Records fees and transfers of releases 1.2.0 and 1.3.0 that later releases must upgrade (see README.md). Usage:
 * `record-money.ts <checkout of 1.2.0> <checkout of 1.3.0>`.
 */
import { writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { gzipSync } from "node:zlib";
import { getGatewayUrl } from "#harness/cluster";
import { type Body, Rest } from "#harness/product";
import { ANN, BOB } from "../bank-files.ts";
import { camt, IBAN } from "../camt.ts";
import { dumpDatabases, loadDatabases, type StoredCollection } from "./databases.ts";
import { openRelease } from "./release.ts";
import { RECORDING_BEGINS, travelTo } from "./time.ts";

const RECORDED_SERVICES = ["residency", "billing"];
const SERVICES = ["gateway", "relay", "iam", ...RECORDED_SERVICES];
/** The collections that are not recorded: the PDFs, and the library's own collections. */
const SKIPPED_COLLECTIONS =
  /^(documents\.|outbox|inbox|job_kinds|jobs|migrations|idempotency)/;
const [NOVEMBER, DECEMBER, JANUARY] = ["2079-11", "2079-12", "2080-01"];

type SendRequest = (request: string, body?: unknown) => Promise<Body>;

/**
 * Starts the release in `checkout` on the data in `before`, and runs `work` against it.
 * @returns the collections that the release has stored afterwards
 */
async function runRelease(
  checkout: string,
  before: StoredCollection[],
  work: (ask: SendRequest) => Promise<void>,
): Promise<StoredCollection[]> {
  const { world, start } = await openRelease(resolve(checkout));
  try {
    await loadDatabases(world.client, world.env.DB_PREFIX, before);
    const rest = new Rest(getGatewayUrl(await start(SERVICES, {})));
    const admin = rest.as(await rest.admin());
    await work(async (request, body) => {
      const [method, path] = request.split(" ");
      const answer = await admin.call(method, path, body);
      if (answer.status >= 300) throw new Error(JSON.stringify([request, answer.body]));
      if (method !== "GET") await world.settled();
      return answer.body;
    });
    return (await dumpDatabases(world.client, world.env.DB_PREFIX)).filter(
      ({ service, name }) =>
        RECORDED_SERVICES.includes(service) && !SKIPPED_COLLECTIONS.test(name),
    );
  } finally {
    await world.dispose();
  }
}

async function openHouse(ask: SendRequest, name: string, rows: object[], billing = {}) {
  const place = { name, address: "1 Test Street", timeZone: "Europe/Berlin" };
  const path = `/buildings/${(await ask("POST /buildings", place)).id}`;
  await ask(`PATCH ${path}/billing`, { currency: "EUR", country: "DE", ...billing });
  await ask(`POST ${path}/import`, {
    rows: rows.map((row) => ({ relation: "owner", ...row })),
  });
  const fee = { name: "Fee", basis: "unit", interval: "month", from: `${NOVEMBER}-01` };
  const addPlan = (amount: number, payer = "owner") =>
    ask(`POST ${path}/charge-plans`, { ...fee, amount, payer });
  return { path, addPlan };
}

async function charge(ask: SendRequest, plans: Body[], period: string): Promise<void> {
  for (const { id } of plans) {
    const drafted = await ask(`POST /charge-plans/${id}/runs`, { period });
    await ask(`POST /charge-runs/${drafted.id}/issue`, {});
  }
}

/**
 * Creates a building, charges two months, and removes two flats. Theo rents the first flat until its removal, while Tom
 * has left the second earlier.
 */
async function removeFlats(ask: SendRequest, name: string) {
  const { path, addPlan } = await openHouse(ask, name, [
    { unit: "1", name: "Rita Owner" },
    { unit: "1", name: "Theo Renter", relation: "tenant" },
    { unit: "2", name: "Olga Owner" },
    { unit: "2", name: "Tom Gone", relation: "tenant" },
    { unit: "3", name: "Nick Next" },
  ]);
  const plans = [await addPlan(25_000), await addPlan(8_000, "tenant")];
  const flats = (await ask(`GET ${path}/people`)).items.slice(0, 2);
  const tom = flats[1].people.find((person) => person.name === "Tom Gone");
  await ask(`PATCH /contacts/${tom.contactId}`, { to: `${NOVEMBER}-30` });
  for (const period of [NOVEMBER, DECEMBER]) await charge(ask, plans, period);
  for (const { unitId } of flats)
    await ask(`POST /units/${unitId}/retire`, {
      affected: { contacts: 2 },
      lastDay: `${JANUARY}-31`,
    });
  return { path, plans, flats };
}

/**
 * Creates two buildings that share a bank account, and imports all entries in both. Stan and Tia are payers in both
 * buildings, each with one IBAN.
 */
async function shareAccount(ask: SendRequest): Promise<void> {
  const paths = [];
  for (const [name, prefix, amount, otherPayer] of [
    ["Linden 1", "LA", 25_000, "Al Alpha"],
    ["Linden 3", "LB", 30_000, "Bo Beta"],
  ] as const) {
    const rows = ["Stan Order", "Tia Twice", otherPayer].map((payerName, index) => ({
      unit: `${index}`,
      name: payerName,
    }));
    const { path, addPlan } = await openHouse(ask, name, rows, { iban: IBAN, prefix });
    await charge(ask, [await addPlan(amount)], JANUARY);
    const [{ id }] = (await ask(`GET ${path}/payer-accounts?q=Stan`)).items;
    await ask(`PATCH /payer-accounts/${id}`, { ibans: [ANN] });
    paths.push(path);
  }
  const day = `${JANUARY}-08`;
  const entries = [
    { day, amount: "250.00", name: "Stan Order", iban: ANN, text: "Fee Linden 1" },
    { day, amount: "300.00", name: "Stan Order", iban: ANN, text: "Fee Linden 3" },
    { day, amount: "300.00", name: "Bo Beta", text: "LB-2080-3" },
    { day, amount: "250.00", name: "Tia Twice", iban: BOB, text: "Fee" },
    { day, amount: "7.00", name: "Nobody Known", text: "Gift" },
  ];
  for (const path of paths) {
    await ask(`POST ${path}/statements?name=a.xml`, Buffer.from(camt(entries)));
    const [{ id: accountId }] = (await ask(`GET ${path}/payer-accounts?q=Tia`)).items;
    const { items } = await ask(`GET ${path}/transfers`);
    const { id } = items.find(({ name }) => name === "Tia Twice");
    await ask(`POST /transfers/${id}/assign`, { parts: [{ accountId }] });
  }
  // The next day's entry is imported as CAMT in one building, and as CSV in the other.
  const next = { day: `${JANUARY}-09`, amount: "250.00", name: "Al Alpha" };
  const files = [
    camt([{ ...next, text: "LA-2080-3 für Januar" }]),
    "Datum;Name;Text;Betrag\n09.01.2080;ALPHA, AL;LA-2080-3 FUER JANUAR;250,00",
  ];
  for (const [index, path] of paths.entries())
    await ask(`POST ${path}/statements?name=b`, Buffer.from(files[index]));
}

travelTo(RECORDING_BEGINS);
let followed: Awaited<ReturnType<typeof removeFlats>>;
const earlier = await runRelease(process.argv[2], [], async (ask) => {
  await removeFlats(ask, "Removed");
  followed = await removeFlats(ask, "Followed");
  await shareAccount(ask);
});
// Enters the payers of the removed flats manually, as the manual of 1.3.0 told managers to do.
const stored = await runRelease(process.argv[3], earlier, async (ask) => {
  const { path, plans, flats } = followed;
  const units = ["Rita Owner", "Olga Owner"].map((name, index) => ({
    unitId: flats[index].unitId,
    holders: [{ name }],
  }));
  await ask(`PUT ${path}/fee-units`, { units });
  await charge(ask, plans, JANUARY);
  await ask(`POST ${path}/fee-corrections`, {});
});
writeFileSync(
  new URL("money/1.3.0.json.gz", import.meta.url),
  gzipSync(JSON.stringify(stored), { level: 9 }),
);
