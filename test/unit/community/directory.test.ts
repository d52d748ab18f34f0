/** Tests the community's directory of people, which is built from other services' events. */

import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import type { Role } from "#shared/actor";
import {
  buildTombstone,
  hasLeft,
  isMember,
  newPerson,
  type PersonDoc,
  viewAuthor,
  withName,
  withResidency,
  withRole,
} from "../../../services/community/people/people.ts";

describe("building directory", () => {
  const updates = [
    (person: PersonDoc) => withName(person, "Ann", 1),
    (person: PersonDoc) => withName(person, "Ann B.", 4),
    ...(["waiting", "verified", "ended"] as const).map(
      (state, n) => (person: PersonDoc) =>
        withResidency(person, {
          residencyId: "r",
          buildingId: "lime",
          unitId: "lime-1",
          state,
          version: n + 1,
        }),
    ),
    ...[true, false, true].map(
      (granted, n) => (person: PersonDoc) =>
        withRole(person, { role: "staff", buildingId: "lime", granted, version: n + 2 }),
    ),
  ];

  it("reaches the same state for any order and repetition of events", async () => {
    const orders = fc.shuffledSubarray([...updates, ...updates], {
      minLength: updates.length * 2,
    });
    await fc.assert(
      fc.property(orders, (order) => {
        const person = order.reduce(
          (current, change) => change(current),
          newPerson("ann"),
        );
        expect(person).toMatchObject({ displayName: "Ann B.", nameVersion: 4 });
        expect(person.residencies).toMatchObject([{ state: "ended", version: 3 }]);
        expect(person.roles).toMatchObject([{ granted: true, version: 4 }]);
      }),
    );
  });

  it("ignores updates for a deleted user", () => {
    const deletedPerson = updates.reduce(
      (current, change) => change(current),
      buildTombstone("ann"),
    );
    expect(deletedPerson).toEqual(buildTombstone("ann"));
    expect(hasLeft(deletedPerson, "lime")).toBe(true);
  });

  it("a person counts as having left a building only when both their residency and their roles there have ended", () => {
    const personWithResidency = (state: "waiting" | "verified" | "ended") =>
      withResidency(newPerson("ann"), {
        residencyId: "r",
        buildingId: "lime",
        unitId: "lime-1",
        state,
        version: 1,
      });
    expect([
      hasLeft(newPerson("ann"), "lime"),
      isMember(newPerson("ann"), "lime"),
    ]).toEqual([false, false]);
    expect([
      hasLeft(personWithResidency("verified"), "lime"),
      isMember(personWithResidency("verified"), "lime"),
    ]).toEqual([false, true]);
    expect([
      hasLeft(personWithResidency("ended"), "lime"),
      hasLeft(personWithResidency("ended"), "oak"),
    ]).toEqual([true, false]);
    const staffMember = withRole(personWithResidency("ended"), {
      role: "staff",
      buildingId: "lime",
      granted: true,
      version: 2,
    });
    expect([hasLeft(staffMember, "lime"), isMember(staffMember, "lime")]).toEqual([
      false,
      true,
    ]);
    expect(
      hasLeft(
        withRole(staffMember, {
          role: "staff",
          buildingId: "lime",
          granted: false,
          version: 3,
        }),
        "lime",
      ),
    ).toBe(true);
  });

  it("an administrator is a member of every building, but an observer is not", () => {
    const personWithRole = (role: Role) =>
      withRole(newPerson("otto"), { role, buildingId: null, granted: true, version: 1 });
    expect([
      isMember(personWithRole("admin"), "lime"),
      isMember(personWithRole("observer"), "lime"),
    ]).toEqual([true, false]);
  });

  it("shows an author who has left as a former resident, and an unknown author without a name", () => {
    const ended = {
      residencyId: "r",
      buildingId: "lime",
      unitId: "lime-1",
      state: "ended" as const,
      version: 1,
    };
    const people = new Map([
      ["ann", withName(withResidency(newPerson("ann"), ended), "Ann", 1)],
    ]);
    const showAuthor = (authorId: string | null, buildingId = "lime") =>
      viewAuthor({ authorId, buildingId }, people);
    expect(showAuthor("ann")).toEqual({
      authorId: null,
      authorName: "Former resident",
    });
    expect(showAuthor("ann", "oak")).toEqual({ authorId: "ann", authorName: "Ann" });
    expect(showAuthor(null)).toEqual({
      authorId: null,
      authorName: "Former resident",
    });
    expect(showAuthor("new")).toEqual({ authorId: "new", authorName: "" });
  });
});
