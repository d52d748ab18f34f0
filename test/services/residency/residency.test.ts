/** Tests the residency service: claims, residencies, document texts, and the search for households. */

import { hash } from "node:crypto";
import { Readable } from "node:stream";
import { beforeAll, describe, expect, it } from "@jest/globals";
import { DAY_MS, newId } from "#backbone/basics";
import { PNG } from "#harness/product";
import { drawPdf } from "#shared/documents/pdf";
import { documents } from "../../../services/residency/documents/store.ts";
import { documentCleaning } from "../../../services/residency/migrations/clean-files.ts";
import { reextractOutdatedTexts } from "../../../services/residency/migrations/paragraphs.ts";
import { eraseDeletedSellers } from "../../../services/residency/migrations/predecessor-details.ts";
import { completeUnitHistories } from "../../../services/residency/migrations/retirements.ts";
import { ensureVerifiedAt } from "../../../services/residency/migrations/verified-at.ts";
import schema from "../../../services/residency/residency.service.ts";
import { migrate } from "../../support/fixtures/migrate.ts";
import { newActor, newUser } from "../../support/services/actors.ts";
import { setUpService } from "../../support/services/service.ts";
import { cleanStoredFiles, makeDirty } from "../../support/services/stored-files.ts";

const residency = await setUpService(schema, {
  answers: {
    "iam.userExists": { exists: true, displayName: "Ann Oak", email: null },
    "iam.people": { people: [] },
    "iam.verifiedAccounts": { accounts: [] },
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

describe("a seller's address and phone number", () => {
  const stored = (name) => residency.db.collection(name);
  let count = 0;
  /** Lists a seller, and overwrites his contact with the buyer. */
  async function sell(name = `Sam ${++count}`) {
    const unit = { id: buildingId, name: `S${++count}` };
    const { id: unitId } = await asAdmin("residency.createUnit", unit);
    const details = {
      email: `sam${count}@example.com`,
      phone: `+4930901${8200 + count}`,
    };
    const seller = { name, relation: "owner", from: "2020-01-01" };
    const { id } = await asAdmin("residency.createContact", {
      id: unitId,
      ...seller,
      ...details,
    });
    await asAdmin("residency.updateContact", {
      id,
      name: "Bea",
      from: "2021-01-01",
      isSamePerson: false,
    });
    const isKept = async () => {
      const docs = await Promise.all(
        ["contacts", "removals", "removed_contacts", "former_stays"].map((from) =>
          stored(from).find().toArray(),
        ),
      );
      return Object.values(details).some((text) => JSON.stringify(docs).includes(text));
    };
    const undo = () => asAdmin("residency.updateContact", { id, ...seller });
    return { id, unitId, name, ...details, isKept, undo };
  }
  const forget = ({ email }, userId = newId()) =>
    residency.call("residency.forgetAddress", {
      email,
      account: { userId, displayName: "Sam" },
    });
  const retire = ({ unitId }) =>
    asAdmin("residency.retireUnit", { id: unitId, affected: { contacts: 1 } });
  /** Stores the ended residency that a seller who had joined leaves behind. */
  async function join({ id, unitId }) {
    const residencyDoc = await stored("residencies").findOne(
      {},
      { projection: { live: 0 } },
    );
    const userId = newId();
    await stored("residencies").insertOne({
      ...residencyDoc,
      _id: newId(),
      userId,
      unitId,
      contactId: id,
      status: "ended",
    });
    return userId;
  }

  it("are exported and erased with his account, so that undoing the sale restores only another seller's", async () => {
    const [sam, other] = [await sell(), await sell()];
    const { email, phone, name } = sam;
    const answer = residency.answers["iam.userExists"];
    residency.answers["iam.userExists"] = { ...answer, email };
    const exported = await residency.call("residency.exportPerson", { userId: newId() });
    residency.answers["iam.userExists"] = answer;
    expect(exported.contacts).toMatchObject([{ name, email, phone }]);
    await forget(sam);
    expect(await sam.undo()).toMatchObject({ name, email: null, phone: null });
    expect(await other.undo()).toMatchObject({ email: other.email, phone: other.phone });
  });

  it("are erased from a retired unit, and if he had joined with another address", async () => {
    const [retired, joined] = [await sell(), await sell()];
    await retire(retired);
    expect([await retired.isKept(), await joined.isKept()]).toEqual([true, true]);
    await forget(retired);
    await forget({ email: "private@example.com" }, await join(joined));
    expect([await retired.isKept(), await joined.isKept()]).toEqual([false, false]);
  });

  it("are erased by a migration if a trace shows that his account is deleted", async () => {
    const sellers = [await sell(), await sell(), await sell(), await sell()];
    const [deleted, existing, elsewhere] = sellers;
    const deletedId = await join(deleted);
    await join(existing);
    const { id } = await asAdmin("residency.createContact", {
      id: existing.unitId,
      name: elsewhere.name,
    });
    const deletedAt = new Date(Date.now() + DAY_MS);
    await stored("contacts").updateOne(
      { id },
      { $set: { formerLogin: { deletedAt, since: deletedAt } } },
    );
    const answer = residency.answers["iam.userExists"];
    residency.answers["iam.userExists"] = ({ userId }) => ({
      ...answer,
      exists: userId !== deletedId,
    });
    await eraseDeletedSellers(
      residency.db,
      console,
      residency.broker.backbone.store("residency", { actorId: "system:residency" }),
    );
    await residency.clock.advance(0);
    residency.answers["iam.userExists"] = answer;
    expect(await Promise.all(sellers.map(({ isKept }) => isKept()))).toEqual([
      false,
      true,
      false,
      true,
    ]);
  });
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
    { kind: upload.kind },
    {
      $set: { pieces: [rule.replace(" only", "\nOnly")] },
      $unset: { hasParagraphs: "" },
    },
  );
  const before = await documents(residency.db).find({ kind: upload.kind }).toArray();
  for (let starts = 0; starts < 2; starts++) {
    await migrate(residency.broker.backbone, "residency", reextractOutdatedTexts);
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

it("the upgrade records a retirement without a history, and drops only a history that misses the unit's share", async () => {
  const units = residency.db.collection("units");
  const ids: string[] = [];
  for (const name of ["Kept history", "Stale history"]) {
    const { id } = await asAdmin("residency.createUnit", {
      id: buildingId,
      name,
      share: 10,
    });
    await asAdmin("residency.updateUnit", { id, share: 20 });
    ids.push(id);
  }
  const retiredAt = residency.clock();
  await units.updateOne({ _id: ids[1] }, { $set: { share: 30, retiredAt } });
  for (let runs = 0; runs < 2; runs++) await completeUnitHistories(residency.db);
  const [kept, stale] = await Promise.all(ids.map((_id) => units.findOne({ _id })));
  expect([kept.shareHistory.first, kept.useChanges]).toEqual([10, undefined]);
  expect([stale.shareHistory, stale.useChanges]).toEqual([
    undefined,
    [{ at: retiredAt.toISOString(), from: null, value: false }],
  ]);
  expect(await asAdmin("residency.restoreUnit", { id: ids[1] })).toMatchObject({
    retiredAt: null,
  });
});

it("retiring a building reads as often for twelve residents as for two, and keeps how each was listed", async () => {
  const { db } = residency;
  async function retire(count) {
    const { id } = await asAdmin("residency.createBuilding", {
      name: `Fir ${count}`,
      address: "1 Fir Street",
      timeZone: "UTC",
    });
    const user = newUser();
    for (let n = 0; n < count; n++) {
      const { id: unitId } = await asAdmin("residency.createUnit", { id, name: `F${n}` });
      const { code } = await asAdmin("residency.createCode", { id: unitId });
      // The same person lives in the first two units.
      const { userId } = await residency.as(n < 2 ? user : newUser())("residency.claim", {
        code,
      });
      await asAdmin("residency.createContact", { id: unitId, name: `Fay ${n}` });
      if (n > 0)
        await db.collection("contacts").updateOne({ unitId }, { $set: { userId } });
    }
    await db.command({ profile: 2 });
    await asAdmin("residency.retireBuilding", {
      id,
      affected: { residents: count, contacts: 1 },
    }).finally(() => db.command({ profile: 0 }));
    const reads = await db
      .collection("system.profile", { readConcern: { level: "local" } })
      .countDocuments({ "command.find": { $in: ["units", "contacts", "residencies"] } });
    await db.dropCollection("system.profile");
    return { id, reads };
  }
  const [small, large] = [await retire(2), await retire(12)];
  expect(small.reads).toBeGreaterThan(0);
  expect(large.reads).toBe(small.reads);
  const filter = { buildingId: small.id };
  const ended = await db
    .collection("residencies")
    .find(filter)
    .sort({ _id: 1 })
    .toArray();
  expect(
    ended.map(({ status, live, listedAs }) => [status, live, listedAs?.name]),
  ).toEqual([
    ["ended", undefined, undefined],
    ["ended", undefined, "Fay 1"],
  ]);
  const events = await residency.published("resident.unverified", filter);
  expect(events.map(({ unitName, stays }) => [unitName, stays]).sort()).toEqual([
    ["F0", false],
    ["F1", false],
  ]);
  expect((await residency.published("contact_list.updated", filter)).at(-1).removed).toBe(
    1,
  );
});
