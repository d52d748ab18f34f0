/** Tests the residency service: claims, residencies, document texts, and the search for households. */

import { hash } from "node:crypto";
import { Readable } from "node:stream";
import { beforeAll, describe, expect, it } from "@jest/globals";
import { DAY_MS } from "#backbone/basics";
import { PNG } from "#harness/product";
import { drawPdf } from "#shared/documents/pdf";
import { documents } from "../../../services/residency/documents/store.ts";
import { documentCleaning } from "../../../services/residency/migrations/clean-files.ts";
import { reextractOutdatedTexts } from "../../../services/residency/migrations/paragraphs.ts";
import { ensureVerifiedAt } from "../../../services/residency/migrations/verified-at.ts";
import schema from "../../../services/residency/residency.service.ts";
import { newActor, newUser } from "../../support/services/actors.ts";
import { setUpService } from "../../support/services/service.ts";
import { cleanStoredFiles, makeDirty } from "../../support/services/stored-files.ts";

const residency = await setUpService(schema, {
  answers: {
    "iam.userExists": { exists: true, displayName: "Ann Oak", email: null },
    "iam.people": { people: [] },
    "iam.findAmong": { userIds: [] },
  },
});
const asAdmin = residency.as(newActor("admin"));
const { id: buildingId } = await asAdmin("residency.createBuilding", {
  name: "Elm",
  address: "1 Elm Street",
  timeZone: "Europe/Berlin",
});

async function moveIn(name: string) {
  const { id: unitId } = await asAdmin("residency.createUnit", { id: buildingId, name });
  const { code } = await asAdmin("residency.createCode", { id: unitId });
  return residency.as(newUser())("residency.claim", { unitId, code, relation: "tenant" });
}

it("a request to join a flat is verified immediately if it includes the flat's code", async () => {
  const { userId, unitId } = await moveIn("A1");
  expect(await residency.call("residency.homes", { userId, buildingId })).toEqual({
    unitIds: [unitId],
  });
  expect(await residency.published("resident.verified", { userId })).toMatchObject([
    { unitId, method: "code" },
  ]);
});

it("a migration removes the hidden data from a stored document", async () => {
  const sha256 = hash("sha256", PNG);
  const { id } = await asAdmin(
    "residency.createDocument",
    { id: buildingId, title: "Plan", kind: "other", name: "plan.png", sha256 },
    { stream: Readable.from([PNG]) },
  );
  const { file } = await residency.db.collection("documents").findOne({ _id: id });
  const fields = await makeDirty(residency, "document_files", file.id);
  await residency.db
    .collection("documents")
    .updateOne(
      { _id: id },
      { $set: { "file.bytes": fields.bytes, "file.sha256": fields.sha256 } },
    );
  await cleanStoredFiles(residency, "residency", documentCleaning);
  const cleaned = { bytes: PNG.length, sha256 };
  expect((await asAdmin("residency.getDocument", { id })).file).toMatchObject(cleaned);
  expect(
    await residency.db.collection("document_files").findOne({ _id: file.id }),
  ).toMatchObject(cleaned);
});

it("a migration estimates when a residency was verified, unless that time is stored", async () => {
  const { id, userId } = await moveIn("A0");
  const stored = residency.db.collection("residencies");
  const [createdAt, updatedAt] = [new Date("2020-01-10"), new Date("2020-03-01")];
  const estimate = async (fields, $unset = { verifiedAt: "" }) => {
    const $set = { createdAt, updatedAt, ...fields };
    await stored.updateOne({ _id: id }, { $set, $unset });
    await ensureVerifiedAt(residency.db);
    const { homes } = await residency.call("residency.residentSince", {
      userIds: [userId],
    });
    return new Date(homes[0].since);
  };
  expect(await estimate({ version: 2 })).toEqual(updatedAt);
  expect(await estimate({ version: 3 }, {})).toEqual(updatedAt);
  expect(await estimate({ from: "2020-01-01" })).toEqual(createdAt);
  expect(await estimate({ from: "2020-02-01" })).toEqual(new Date("2020-01-31T23:00Z"));
});

it("ends the residency of a deleted user", async () => {
  const { userId, unitId } = await moveIn("A2");
  await residency.deliver("user.deleted", { userId, version: 2 });
  const account = { userId, displayName: "Ann" };
  await residency.call("residency.forgetAddress", { email: "ann@example.com", account });
  expect(await residency.call("residency.homes", { userId, buildingId })).toEqual({
    unitIds: [],
  });
  expect(await residency.published("resident.unverified", { userId })).toMatchObject([
    { unitId, reason: "ended", isContinued: true },
  ]);
});

it("extracts a document's text again, only once, if it was stored as lines instead of paragraphs", async () => {
  const rule = `Dogs ${"and other animals ".repeat(8)}may be kept only with written consent.`;
  const pdf = await drawPdf({ title: "Rules", language: "en" }, (sheet) => {
    sheet.addPage().font("regular").text(rule);
  });
  const upload = {
    id: buildingId,
    kind: "house_rules",
    name: "rules.pdf",
    sha256: hash("sha256", pdf),
  };
  for (const title of ["Old", "Older"])
    await asAdmin(
      "residency.createDocument",
      { ...upload, title },
      { stream: Readable.from([pdf]) },
    );
  await documents(residency.db).updateMany(
    {},
    {
      $set: { pieces: [rule.replace(" only", "\nOnly")] },
      $unset: { hasParagraphs: "" },
    },
  );
  const before = await documents(residency.db).find().toArray();
  for (let starts = 0; starts < 2; starts++) {
    await reextractOutdatedTexts(residency.broker.backbone);
    await residency.clock.advance(1_000);
  }
  for (const { _id, version, updatedAt } of before) {
    const found = await residency.published("document.text_found", { documentId: _id });
    expect(found.slice(1)).toMatchObject([{ version: version + 1, pieces: [rule] }]);
    expect(await documents(residency.db).findOne({ _id })).toMatchObject({ updatedAt });
  }
});

it("a future residency is not activated if its start timer fires only after the residency has ended", async () => {
  const inDays = (days: number) =>
    new Date(residency.clock().getTime() + days * DAY_MS).toISOString().slice(0, 10);
  async function plan(name: string, to: string | null) {
    const { id: unitId } = await asAdmin("residency.createUnit", {
      id: buildingId,
      name,
    });
    const { id } = await residency.as(newUser())("residency.claim", {
      unitId,
      relation: "tenant",
    });
    return asAdmin("residency.verifyResidency", { id, from: inDays(3), to });
  }
  const [expired, openEnded] = [await plan("A3", inDays(9)), await plan("A4", null)];
  await residency.clock.advance(35 * DAY_MS);
  const listVerifiedEvents = ({ userId }) =>
    residency.published("resident.verified", { userId });
  expect(await listVerifiedEvents(expired)).toEqual([]);
  expect(await listVerifiedEvents(openEnded)).toHaveLength(1);
  expect(await asAdmin("residency.getResidency", { id: expired.id })).toMatchObject({
    status: "ended",
  });
});

describe("household search", () => {
  const createBuilding = async (name, address, people) => {
    const { id } = await asAdmin("residency.createBuilding", {
      name,
      address,
      timeZone: "UTC",
    });
    for (const [unit, person] of Object.entries(people)) {
      const flat = await asAdmin("residency.createUnit", { id, name: unit });
      await asAdmin("residency.createContact", {
        id: flat.id,
        name: person,
        relation: "owner",
      });
    }
  };
  beforeAll(async () => {
    await createBuilding("Lindenhof", "Lindenstraße 12, 10115 Berlin", {
      "W 03": "Ingrid Dörfler",
      "W 12": "Jan Weber",
      "W 13": "Eva Weber",
    });
    await createBuilding("Birch House", "2 Mühlen Road, Leeds", {
      7: "Udo Dörfler",
      B2: "Pia Linde",
    });
  });

  it.each([
    ["Frau Dr. Dörfler", ["W 03", "7"]],
    ["Dörfler Lindenstr. 12", ["W 03"]],
    ["I. Doerfler aus der Linden Straße", ["W 03"]],
    ["Mr Dorfler, Muehlen Rd", ["7"]],
    ["Dörfler 3", ["W 03"]],
    ["Weber, Wohnung 13", ["W 13"]],
    ["Weber Lindenstraße 12", ["W 12", "W 13"]],
    ["flat 7", ["7"]],
    ["birch b 2", ["B2"]],
    ["Lindenhof w3", ["W 03"]],
    ["Weber Birch House", []],
    ["Weber 7", []],
    ["( [ *", []],
  ])("the query %j finds the flats %j", async (q, flats) => {
    const { items } = await asAdmin("residency.findHouseholds", { q });
    expect(items.map(({ unitName }) => unitName)).toEqual(flats);
  });
});
