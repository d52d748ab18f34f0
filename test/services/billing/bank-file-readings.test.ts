/** Tests that a payment is booked once although two imports read its name or text differently. */
import { describe, expect, it } from "@jest/globals";
import { newActor } from "../../support/services/actors.ts";
import { setUpBilling } from "../../support/services/billing.ts";
import { zip } from "../../support/xlsx.ts";

const billing = await setUpBilling();
const call = billing.as(newActor("admin"));
const toFile = (...lines) => lines.join("\n");
const listTexts = async ({ id }) =>
  (await call("billing.listTransfers", { id })).items.map(({ text }) => text).sort();

/** Stores a file as release 1.9.0 did. The file or the `columns` must leave out what that release didn't read. */
async function uploadAsEarlierRelease({ id, upload }, file, options = {}) {
  const statement = await upload(file, options);
  await billing.db
    .collection("statements")
    .updateMany({ buildingId: id }, [
      { $set: { layout: { $substrCP: ["$layout", 3, 1_000] } } },
      { $unset: "mapping" },
    ]);
  return statement;
}

describe("a bank export that release 1.9.0 has booked", () => {
  const HEAD = "Datum;Text;Betrag";
  const CREDIT = "2.3.26;Gutschrift Auftraggeber;310,00";
  const [ANN, BEN] = [`${CREDIT}\n;Ann;`, `${CREDIT}\n;Ben;`];

  it.each([
    ["continued rows", [HEAD, CREDIT, CREDIT], [HEAD, ANN, BEN], {}],
    [
      "a payer beside the purpose",
      ["Datum;Buchungstext;Zahlungszweck;Betrag", "2.3.26;;Fee;5,00", "2.3.26;;;5,00"],
      [
        "Datum;Buchungstext;Zahlungszweck;Betrag",
        "2.3.26;Von: Ann;Fee;5,00",
        "2.3.26;Ben;;5,00",
      ],
      {},
    ],
    [
      "an unknown heading",
      ["Datum;Buchungstext;Mitteilung / Referenz;Betrag", "2.3.26;Eingang;Fee;5,00"],
      ["Datum;Buchungstext;Mitteilung / Referenz;Betrag", "2.3.26;Eingang;Fee;5,00", ""],
      { columns: "ignore:C" },
    ],
  ])(
    "is not booked again, although that release did not read %s",
    async (_, earlier, file, options) => {
      const house = await billing.openHouse();
      await uploadAsEarlierRelease(house, toFile(...earlier), options);
      expect(await house.upload(toFile(...file))).toMatchObject({ fresh: 0 });
      const laterRow = file[1].replace("2.3.26", "3.3.26");
      expect(await house.upload(toFile(...file, laterRow))).toMatchObject({ fresh: 1 });
    },
  );

  it("does not hide another payer's credit of the same day and amount", async () => {
    const house = await billing.openHouse();
    await uploadAsEarlierRelease(house, toFile(HEAD, "2.3.26;Ann;310,00"));
    expect(await house.upload(toFile(HEAD, "2.3.26;Ben;310,00"))).toMatchObject({
      fresh: 1,
    });
  });

  it("must be withdrawn first if it is unclear which of two credits it has booked", async () => {
    const house = await billing.openHouse();
    const { id } = await uploadAsEarlierRelease(house, toFile(HEAD, CREDIT));
    const file = toFile(HEAD, BEN, ANN);
    await expect(house.upload(file)).rejects.toMatchObject({
      code: "STATEMENT_OTHER_FORM",
    });
    await call("billing.withdrawStatement", { id, reason: "It has no names." });
    await house.upload(file);
    expect(await listTexts(house)).toEqual([
      "Gutschrift Auftraggeber Ann",
      "Gutschrift Auftraggeber Ben",
    ]);
  });

  it("is linked to its copy in a building that shares the bank account", async () => {
    const [elm, oak] = [await billing.openHouse(), await billing.openHouse()];
    await call("billing.updateBillingSettings", { id: oak.id, iban: elm.iban });
    await uploadAsEarlierRelease(elm, toFile(HEAD, "2.3.26;;310,00"));
    await oak.upload(toFile(HEAD, ANN));
    const [original, copy] = await Promise.all(
      [elm, oak].map(({ id }) =>
        billing.db.collection("transfers").findOne({ buildingId: id }),
      ),
    );
    expect(copy.entryKey).toBe(original.key);
  });
});

describe("a bank export that was read without its names and IBANs", () => {
  const HEAD = "Datum;Buchungstext;Tegenrekeninghouder;Tegenrekeningnummer;Text;Betrag";
  const ANN = "2.3.26;Dauerauftrag per App;Ann;DE02120300000000202051;Flat 1;310,00";
  const BEN = "2.3.26;Dauerauftrag per App;Ben;DE89370400440532013000;Flat 12;310,00";
  async function uploadNarrowly({ id, upload }) {
    await upload(toFile(HEAD, ANN), { columns: "ignore:C,ignore:D" });
    const statements = billing.db.collection("statements");
    await statements.updateMany({ buildingId: id }, { $unset: { mapping: "" } });
  }

  it("is not booked again, and hides no further payment of its day", async () => {
    const house = await billing.openHouse();
    await uploadNarrowly(house);
    expect(await house.upload(toFile(HEAD, BEN, ANN))).toMatchObject({ fresh: 1 });
    expect(await listTexts(house)).toEqual(["Dauerauftrag per App Flat 1", "Flat 12"]);
  });

  it("is linked to its copy in a building that shares the bank account", async () => {
    const [elm, oak] = [await billing.openHouse(), await billing.openHouse()];
    await call("billing.updateBillingSettings", { id: oak.id, iban: elm.iban });
    await uploadNarrowly(elm);
    await oak.upload(toFile(HEAD, BEN, ANN));
    const find = (buildingId, text) =>
      billing.db.collection("transfers").findOne({ buildingId, text });
    expect((await find(oak.id, "Flat 1")).entryKey).toBe((await find(elm.id, /1/)).key);
  });
});

it("books a payment once if only one of two files shows that its last row is no footer", async () => {
  const { upload } = await billing.openHouse();
  const [head, ann] = ["Datum;Text;Betrag", "2.3.26;Gutschrift Ann Oak;5,00\n;Fee;"];
  await upload(toFile(head, "3.3.26;Gas;-1,00", ann));
  expect(await upload(toFile(head, ann, "1.3.26;Gas;-1,00"))).toMatchObject({ fresh: 0 });
});

describe("the encoding of a bank file", () => {
  const toMt940 = (iban, text) =>
    toFile(
      ":20:1",
      `:25:${iban}`,
      ":60F:C260301EUR0,00",
      ":61:2603020302C5,00NTRFNONREF",
      `:86:${text}`,
      ":62F:C260302EUR5,00",
    );
  const UNKNOWN_ENCODING = {
    status: 422,
    data: { errors: [{ code: "ENCODING_UNKNOWN" }] },
  };

  it.each([
    ["MT940", (bytes) => bytes],
    ["MT940 in a ZIP archive", (bytes) => zip({ "march.sta": bytes })],
  ])("is asked for if %s is not in UTF-8", async (_, pack) => {
    const house = await billing.openHouse();
    const file = pack(Buffer.from(toMt940(house.iban, "Dvo\xf8\xe1k"), "latin1"));
    const options = { encoding: "windows-1250" };
    await expect(house.upload(file)).rejects.toMatchObject(UNKNOWN_ENCODING);
    const unicodeFile = pack(Buffer.from(toMt940(house.iban, "Dvořák")));
    await expect(house.upload(unicodeFile, options)).rejects.toMatchObject(
      UNKNOWN_ENCODING,
    );
    await house.upload(file, options);
    expect(await listTexts(house)).toEqual(["Dvořák"]);
  });

  it.each([
    ["Dvo\xf8\xe1k", "Dvo\xf8\xe1k", "windows-1250", 0],
    ["\xce\xeb\xe5\xed\xe0", "\xce\xeb\xe5\xed\xe0", "windows-1251", 0],
    ["M\xfcller", "M\xf6ller", "windows-1250", 1],
  ])(
    "after %s in windows-1252, %s in %s counts as %i new payments",
    async (first, second, encoding, fresh) => {
      const { upload } = await billing.openHouse();
      const toBytes = (name) =>
        Buffer.from(`Datum;Name;Text;Betrag\n2.3.26;${name};Fee;5,00`, "latin1");
      await upload(toBytes(first), { encoding: "windows-1252" });
      const file = Buffer.concat([toBytes(second), Buffer.from("\n")]);
      expect(await upload(file, { encoding })).toMatchObject({ fresh });
    },
  );
});
