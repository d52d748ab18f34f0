/** Tests the notification service's copies of people and building managers. */
import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { newId } from "#backbone/basics";
import {
  listManagerIds,
  type RoleDoc,
} from "../../../services/notifications/directory/directory.ts";
import {
  applyNewerFields,
  createTombstone,
  getUsableAddress,
  type PersonDoc,
  viewAddress,
} from "../../../services/notifications/directory/people.ts";

const now = new Date("2030-03-01T12:00:00Z");

const userId = newId();

const person: PersonDoc = {
  _id: userId,
  email: "ann@example.com",
  phone: "+4930123456",
  displayName: "Ann",
  locale: "en",
  timeZone: "Europe/Berlin",
  version: 1,
  fieldVersions: { email: 1, phone: 1, displayName: 1, locale: 1, timeZone: 1 },
  deleted: false,
};

describe("managers of a building", () => {
  const building = { _id: newId(), managerId: "named" };
  const role = (holderId: string, held: boolean, name = "manager"): RoleDoc => ({
    _id: `${holderId}/${building._id}/${name}`,
    userId: holderId,
    buildingId: building._id,
    role: name,
    held,
    version: 1,
  });

  it("the managers are everyone with the manager role, plus the initial manager unless that role was revoked", () => {
    expect(listManagerIds(building, [])).toEqual(["named"]);
    expect(listManagerIds(building, [role("named", true), role("other", true)])).toEqual([
      "named",
      "other",
    ]);
    expect(listManagerIds(building, [role("named", false), role("other", true)])).toEqual(
      ["other"],
    );
    expect(
      listManagerIds(building, [role("named", false, "staff"), role("gone", false)]),
    ).toEqual(["named"]);
    expect(
      listManagerIds(null, [role("other", true), role("clerk", true, "staff")]),
    ).toEqual(["other"]);
  });
});

describe("copy of a person's data", () => {
  const created = {
    email: "ann@example.com",
    displayName: "Ann",
    locale: "en",
    timeZone: "UTC",
  };
  const changes = [
    { fields: created, version: 1 },
    { fields: { phone: "+4930123456" }, version: 2 },
    { fields: { locale: "de", phone: "+4930999999" }, version: 3 },
    { fields: { timeZone: "Europe/Kyiv" }, version: 4 },
  ];
  const applyChanges = (order: readonly number[]) =>
    order.reduce<PersonDoc | null>((current, index) => {
      const { fields, version } = changes[index] as (typeof changes)[number];
      return applyNewerFields(current, userId, fields, version) ?? current;
    }, null);

  it("reaches the same state for any order and repetition of events", async () => {
    const { fieldVersions: _, ...expected } = applyChanges([0, 1, 2, 3]) as PersonDoc;
    expect(expected).toMatchObject({
      email: "ann@example.com",
      phone: "+4930999999",
      locale: "de",
      timeZone: "Europe/Kyiv",
    });
    const order = fc.shuffledSubarray([0, 1, 2, 3, 0, 1, 2, 3], {
      minLength: 8,
      maxLength: 8,
    });
    await fc.assert(
      fc.property(order, (shuffledOrder) =>
        expect(applyChanges(shuffledOrder)).toMatchObject(expected),
      ),
    );
  });

  it("a later update does not restore a deleted person", () => {
    expect(
      applyNewerFields(createTombstone(userId, 5), userId, created, 9),
    ).toBeUndefined();
  });

  it("changing an undeliverable address reactivates its channel, but changing another field does not", () => {
    const dead = {
      email: { reason: "ADDRESS_DEAD", at: now },
      sms: { reason: "ADDRESS_DEAD", at: now },
    };
    const withDeadAddresses = { ...person, dead };
    expect([
      getUsableAddress(withDeadAddresses, "email"),
      getUsableAddress(withDeadAddresses, "sms"),
    ]).toEqual([undefined, undefined]);
    expect(viewAddress(withDeadAddresses, "sms")).toEqual({
      address: "+4930123456",
      state: "dead",
      reason: "ADDRESS_DEAD",
    });
    const renamed = applyNewerFields(
      withDeadAddresses,
      userId,
      { displayName: "Anna" },
      2,
    ) as PersonDoc;
    expect(getUsableAddress(renamed, "sms")).toBeUndefined();
    const corrected = applyNewerFields(
      withDeadAddresses,
      userId,
      { phone: "+4930123457" },
      2,
    ) as PersonDoc;
    expect([
      getUsableAddress(corrected, "sms"),
      getUsableAddress(corrected, "email"),
    ]).toEqual(["+4930123457", undefined]);
  });
});
