/** What the building directory knows. */

import { describe, expect, it } from "@jest/globals";
import fc from "fast-check";
import type { Role } from "#shared/actor";
import {
  buildTombstone,
  FORMER_RESIDENT_NAME,
  hasLeft,
  isMember,
  newPerson,
  type PersonDoc,
  viewAuthor,
  withName,
  withResidency,
  withRole,
} from "../../services/community/people/people.ts";

describe("the directory", () => {
  const news = [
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

  it("ends the same in whatever order, and however often, the news come", () => {
    const orders = fc.shuffledSubarray([...news, ...news], {
      minLength: news.length * 2,
    });
    fc.assert(
      fc.property(orders, (order) => {
        const person = order.reduce((known, change) => change(known), newPerson("ann"));
        expect(person).toMatchObject({ displayName: "Ann B.", nameVersion: 4 });
        expect(person.residencies).toMatchObject([{ state: "ended", version: 3 }]);
        expect(person.roles).toMatchObject([{ granted: true, version: 4 }]);
      }),
    );
  });

  it("takes nothing about somebody who was deleted", () => {
    const gone = news.reduce((known, change) => change(known), buildTombstone("ann"));
    expect(gone).toEqual(buildTombstone("ann"));
    expect(hasLeft(gone, "lime")).toBe(true);
  });

  it("says that somebody has left only when it was told so", () => {
    const told = (state: "waiting" | "verified" | "ended") =>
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
      hasLeft(told("verified"), "lime"),
      isMember(told("verified"), "lime"),
    ]).toEqual([false, true]);
    expect([hasLeft(told("ended"), "lime"), hasLeft(told("ended"), "oak")]).toEqual([
      true,
      false,
    ]);
    const works = withRole(told("ended"), {
      role: "staff",
      buildingId: "lime",
      granted: true,
      version: 2,
    });
    expect([hasLeft(works, "lime"), isMember(works, "lime")]).toEqual([false, true]);
    expect(
      hasLeft(
        withRole(works, {
          role: "staff",
          buildingId: "lime",
          granted: false,
          version: 3,
        }),
        "lime",
      ),
    ).toBe(true);
  });

  it("has administrators in every building, and who only watches over them in none", () => {
    const holding = (role: Role) =>
      withRole(newPerson("otto"), { role, buildingId: null, granted: true, version: 1 });
    expect([
      isMember(holding("admin"), "lime"),
      isMember(holding("observer"), "lime"),
    ]).toEqual([true, false]);
  });

  it("shows nobody who has left, and who is not known yet without a name", () => {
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
    const of = (authorId: string | null, buildingId = "lime") =>
      viewAuthor({ authorId, buildingId }, people);
    expect(of("ann")).toEqual({ authorId: null, authorName: FORMER_RESIDENT_NAME });
    expect(of("ann", "oak")).toEqual({ authorId: "ann", authorName: "Ann" });
    expect(of(null)).toEqual({ authorId: null, authorName: FORMER_RESIDENT_NAME });
    expect(of("new")).toEqual({ authorId: "new", authorName: "" });
  });
});
