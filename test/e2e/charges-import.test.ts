/** Charges from the firm's accounting system, as a spreadsheet. */
import { expect, it } from "@jest/globals";
import type { Body } from "../../proof/world/product.ts";
import { setUpFeeHouses } from "../support/fixtures/fee-house.ts";

const YEAR = new Date().getFullYear() + 1;
const { api, get, post, issue, newHouse } = await setUpFeeHouses();

async function open(name: string) {
  const house = await newHouse(name);
  await house.list({ name: "Sam", to: `${YEAR}-03-31` });
  await house.list({ name: "Bea", from: `${YEAR}-04-01` });
  const send = (file: string | Buffer, query = "") =>
    api.call("POST", `${house.path}/charges/import?country=DE&${query}`, file, {
      "content-type": "text/csv",
    });
  return { ...house, send };
}

const FILE = [
  "Nachzahlungen",
  "Wohnung;Buchungstext;Betrag;Fällig am;Konto",
  `a 1;Heizung für Mai;1.234,50 €;15.03.${YEAR};8400`,
  `A1;Schlüssel;15;15.04.${YEAR};8400`,
  `A1;Schlüssel;15;15.04.${YEAR};8400`,
  `A1;Wasser;0,00;15.04.${YEAR};8400`,
  "Summe;;1.264,50;;",
].join("\r\n");

it("shows in a dry run what it then drafts, once, for the owner of the due day", async () => {
  const house = await open("Ash");
  const dry = (
    await house.send(Buffer.from(FILE.replace(" €", ""), "latin1"), "dryRun=true")
  ).body;
  expect(dry).toMatchObject({
    runId: null,
    added: 3,
    total: 126_450,
    rejected: [],
    leftOutCount: 3,
  });
  expect(dry.charges).toMatchObject([
    {
      line: 3,
      name: "Sam",
      text: "Heizung für Mai",
      amount: 123_450,
      due: `${YEAR}-03-15`,
    },
    { name: "Bea" },
    { name: "Bea" },
  ]);
  expect(dry.table.columns.map(({ readAs }: Body) => readAs)).toEqual([
    "unit",
    "text",
    "amount",
    "due",
    null,
  ]);
  expect(await house.invoices()).toEqual([]);

  const both = (await Promise.all([house.send(FILE), house.send(FILE)])).map(
    ({ body }) => body,
  );
  const [again, first] = both.toSorted((a, b) => a.added - b.added);
  expect(first?.charges).toEqual(dry.charges);
  expect(again).toMatchObject({ runId: null, added: 0, unchanged: 3 });
  const rows = [{ unit: "A1", text: "Schlüssel", amount: 1_500, due: `${YEAR}-04-15` }];
  expect(await post(200, `${house.path}/charges/import`, { rows })).toMatchObject({
    added: 0,
    unchanged: 1,
  });
  await issue(first?.runId);
  expect(await get(`/charge-runs/${first?.runId}`)).toMatchObject({
    imported: true,
    status: "issued",
    issued: 3,
  });
  const [heating] = await house.invoices();
  expect(heating).toMatchObject({
    total: 123_450,
    buyer: { name: "Sam" },
    lines: [{ text: "Heizung für Mai, A1" }],
    dueAt: expect.stringContaining(`${YEAR}-03-15T`),
  });

  const corrected = FILE.replace("1.234,50", "1.200,00");
  expect((await house.send(corrected)).body.errors).toMatchObject([
    { path: "line 3, column amount", message: expect.stringContaining(heating?.number) },
  ]);
  await post(201, `/invoices/${heating?.id}/credit-notes`, { reason: "An error" });
  expect((await house.send(corrected)).body).toMatchObject({
    added: 1,
    unchanged: 2,
    total: 120_000,
  });
});

it("names every wrong cell, and imports the other rows only if asked", async () => {
  const house = await open("Birch");
  await post(201, `${house.path}/units`, { name: "Empty" });
  const file = [
    "Objekt;Was;Wieviel;Wann",
    `A1;Key;11,90;${YEAR}-01-31`,
    `Z9;Key;1;${YEAR}-01-31`,
    `A1;;five;${YEAR}-02-30`,
    `Empty;Key;1;${YEAR}-01-31`,
  ].join("\n");
  expect((await house.send(file)).status).toBe(422);
  const columns = "columns=unit:Objekt,text:B,amount:Wieviel,due:D";
  const { code, errors } = (await house.send(file, columns)).body;
  expect(code).toBe("CHARGES_INVALID");
  expect(errors.map(({ path }: Body) => path)).toEqual([
    "line 3, column unit",
    "line 4, column text",
    "line 4, column amount",
    "line 4, column due",
    "line 5, column unit",
  ]);
  expect(await house.invoices()).toEqual([]);
  expect(
    (await house.send(file, `${columns}&partial=true&taxRate=1900`)).body,
  ).toMatchObject({ added: 1, rejected: errors });
  expect(await house.invoices()).toMatchObject([
    { status: "draft", total: 1_190, tax: 190 },
  ]);
});
