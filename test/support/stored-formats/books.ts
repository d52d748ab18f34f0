/**
 * Adds a second building with bookkeeping data to a recording: payer accounts, bank statements, a closed period and a
 * connected account.
 */
import { createPaymentClient } from "#harness/paying";
import type { Body, Person } from "#harness/product";
import { camt } from "../camt.ts";
import { type House, send } from "./activity.ts";
import { LINKED, PASSWORD } from "./recording.ts";

export const IBAN = "DE75512108001245126199";

export interface Office extends House {
  /** The building's API path, `/buildings/{id}`. */
  building: string;
  post(path: string, body?: unknown): Promise<Body>;
  list(path: string): Promise<Body[]>;
  /** Imports a bank statement, and waits until it is matched. */
  upload(name: string, entries: Parameters<typeof camt>[0]): Promise<Body>;
  /** Waits until the release has stopped writing and handling events. */
  quiet(): Promise<void>;
}

export async function addBookkeeping(
  house: House,
  sandboxUrl: string,
  quiet: Office["quiet"],
): Promise<Office> {
  const { rest, people } = house;
  const { buildingId, unitId, manager } = await rest.newBuilding(people.admin, "Oak");
  const office: Office = {
    rest,
    people: { ...people, manager },
    buildingId,
    unitId,
    building: `/buildings/${buildingId}`,
    post: (path, body) => send(house, manager, `POST ${path}`, body),
    list: async (path) => (await rest.ok(200, rest.as(manager).get(path))).body.items,
    async upload(name, entries) {
      const path = `${office.building}/statements?name=${name}`;
      const statement = await office.post(path, Buffer.from(camt(entries, IBAN)));
      await quiet();
      return statement;
    },
    quiet,
  };
  await send(house, manager, `PATCH ${office.building}/billing`, {
    currency: "EUR",
    country: "DE",
    iban: IBAN,
    prefix: "OAK",
  });
  await chargeFees(office);
  await recordMoney(office);
  await payByCard(office, await joinByName(office), sandboxUrl);
  return office;
}

async function chargeFees({ building, unitId, post, quiet }: Office): Promise<void> {
  await post(`/units/${unitId}/contacts`, {
    name: "Lena Linked",
    relation: "owner",
    from: "2079-01-01",
  });
  for (const [unit, name] of [
    ["A2", "Carl Cash"],
    ["A3", "Bea Bank"],
  ]) {
    const { id } = await post(`${building}/units`, { name: unit });
    await post(`/units/${id}/contacts`, { name, relation: "owner", from: "2079-01-01" });
  }
  const plan = await post(`${building}/charge-plans`, {
    name: "Fee",
    basis: "unit",
    amount: 20_000,
    interval: "month",
    from: "2079-12-01",
    payer: "owner",
  });
  const run = await post(`/charge-plans/${plan.id}/runs`, { period: "2079-12" });
  await post(`/charge-runs/${run.id}/issue`);
  await quiet();
}

/**
 * Records payments. In January, it reverses one cash receipt of a closed month and one of an open month, and imports a
 * bank entry dated in the closed month.
 */
async function recordMoney({ building, post, list, upload }: Office): Promise<void> {
  const [[carl], [bea]] = [
    await list(`${building}/payer-accounts?q=Carl`),
    await list(`${building}/payer-accounts?q=Bea`),
  ];
  const [invoice] = await list(`/invoices?accountId=${bea.id}`);
  const cash = (day: string, amount: number) =>
    post(`/payer-accounts/${carl.id}/receipts`, { way: "cash", day, amount });
  await post(`/payer-accounts/${carl.id}/opening-balance`, {
    day: "2079-10-01",
    amount: 7_000,
  });
  const mistakes = [await cash("2079-10-15", 5_000), await cash("2079-12-15", 90_000)];
  await upload("october.xml", [
    { amount: "30.00", day: "2079-10-20", name: "An Aunt", text: "For my nephew" },
    { amount: "4.50", day: "2079-10-31", text: "Account fee", direction: "DBIT" },
  ]);
  const [aunt] = await list(`${building}/transfers?status=open`);
  await post(`/transfers/${aunt.id}/assign`, { parts: [{ accountId: carl.id }] });
  await post(`${building}/periods`, { until: "2079-10-31" });
  for (const { id } of mistakes)
    await post(`/account-items/${id}/reverse`, { reason: "Mistyped" });
  await cash("2079-12-15", 9_000);
  await upload("january.xml", [
    { amount: "11.00", day: "2079-10-30", name: "A Stranger", text: "Unknown" },
    {
      amount: "250.00",
      day: "2080-01-09",
      name: "Bea Bank",
      iban: "DE02120300000000202051",
      text: invoice.number,
    },
  ]);
  await post(`/payer-accounts/${bea.id}/repayments`, {
    way: "transfer",
    day: "2080-01-09",
    amount: 2_000,
  });
}

/** Registers a user who moves into the flat. Only her name links her to the owner in the contact list. */
async function joinByName({ rest, people, unitId, quiet }: Office): Promise<Person> {
  await rest.ok(
    201,
    rest.post("/auth/register", {
      email: LINKED,
      displayName: "Lena Linked",
    }),
  );
  const token = await rest.mailedToken(people.admin, LINKED);
  await rest.ok(200, rest.post("/auth/verify-email", { token, password: PASSWORD }));
  const lena = await rest.login(LINKED, PASSWORD);
  await rest.moveIn(lena, people.manager, unitId);
  await quiet();
  return lena;
}

/** Pays an invoice by card into the building's connected account at the payment provider, which then pays it out. */
async function payByCard(
  office: Office,
  payer: Person,
  sandboxUrl: string,
): Promise<void> {
  const { rest, building, buildingId, post, quiet } = office;
  const submit = async (url: string, form: Record<string, string>): Promise<void> => {
    const { status } = await fetch(url, {
      method: "POST",
      body: new URLSearchParams(form),
      redirect: "manual",
    });
    if (status >= 400) throw new Error(`${url}: ${status}`);
    await quiet();
  };
  const { url, account } = await post(`${building}/connected-account/onboarding`);
  await submit(url, { do: "submit" });
  const { id } = await post("/invoices", {
    buildingId,
    payerId: payer.id,
    lines: [{ text: "Key", unitPrice: 4_000 }],
  });
  await post(`/invoices/${id}/issue`);
  await send(office, payer, `POST /invoices/${id}/pay`);
  await createPaymentClient(rest).payFor(payer, id);
  await quiet();
  await submit(`${sandboxUrl}/dashboard`, { do: "payOut", id: account.ref });
}
