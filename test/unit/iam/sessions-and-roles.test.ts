/** Tests refresh tokens, role grants, and iam's copy of the residencies. */
import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import {
  buildRoleGrant,
  decideRefresh,
  listMemberships,
  REFRESH_GRACE_MS,
  type ResidencyCopy,
  type SessionDoc,
  withResidency,
} from "../../../services/iam/model.ts";

const now = new Date("2026-03-01T10:00:00Z");
const at = (ms: number) => new Date(now.getTime() + ms);
const session: SessionDoc = {
  _id: "s",
  userId: "u",
  tokenHash: "present",
  previousHash: "previous",
  rotatedAt: now,
  expiresAt: at(1_000_000),
  endedAt: null,
  createdAt: now,
};

describe("refresh tokens", () => {
  it("a token is rotated on first use, is accepted again for 10 s, and counts as reused after that", () => {
    expect(decideRefresh(session, "present", now)).toBe("rotate");
    expect(decideRefresh(session, "previous", at(REFRESH_GRACE_MS))).toBe("repeat");
    expect(decideRefresh(session, "previous", at(REFRESH_GRACE_MS + 1))).toBe("reused");
    expect(decideRefresh(session, "long ago", now)).toBe("reused");
    expect(decideRefresh({ ...session, previousHash: null }, "other", now)).toBe(
      "reused",
    );
  });

  it("after 10 s, the previous token gets a new successor only if the current one is marked as unused", () => {
    const decide = (unusedHash, hash = "previous") =>
      decideRefresh({ ...session, unusedHash }, hash, at(REFRESH_GRACE_MS + 1));
    // A node of 2.0.0 rotates the token without updating the mark, which then names an earlier token.
    expect([decide("present"), decide(null), decide("previous")]).toEqual([
      "reissue",
      "reused",
      "reused",
    ]);
    expect(decide("present", "replaced")).toBe("reused");
  });

  it("no token works for an ended or expired session", () => {
    for (const hash of ["present", "previous", "long ago"]) {
      expect(decideRefresh({ ...session, endedAt: now }, hash, now)).toBe("ended");
      expect(decideRefresh(session, hash, session.expiresAt)).toBe("ended");
    }
  });
});

describe("roles", () => {
  it("a building role requires a building, the role admin must have none, and the role resident can't be granted", () => {
    for (const role of ["manager", "staff", "provider"] as const) {
      expect(buildRoleGrant(role, "house")).toEqual({ role, buildingId: "house" });
      expect(() => buildRoleGrant(role, undefined)).toThrow(
        `The role ${role} needs a buildingId.`,
      );
    }
    expect(buildRoleGrant("admin", undefined)).toEqual({
      role: "admin",
      buildingId: null,
    });
    expect(() => buildRoleGrant("admin", "house")).toThrow(
      "can't be restricted to a building",
    );
    expect(() => buildRoleGrant("resident", "house")).toThrow("verified residency");
  });
});

describe("the iam service's local copy of residencies", () => {
  const residencyCopy = (residencyId: string, version: number): ResidencyCopy => ({
    residencyId,
    version,
    verified: version % 2 === 0,
    buildingId: "house",
    unitId: "unit",
    relation: "tenant",
  });

  it("reaches the same state for any order and repetition of events", async () => {
    const events = ["a", "b", "c"].flatMap((id) =>
      [1, 2, 3].map((version) => residencyCopy(id, version)),
    );
    const apply = (updates: readonly ResidencyCopy[]) =>
      updates.reduce<ResidencyCopy[]>(
        (copies, copy) => withResidency(copies, copy) ?? copies,
        [],
      );
    const byId = (copies: ResidencyCopy[]) =>
      Object.fromEntries(copies.map((copy) => [copy.residencyId, copy.version]));
    await fc.assert(
      fc.property(
        fc.shuffledSubarray([...events, ...events], { minLength: 18, maxLength: 18 }),
        (order) => expect(byId(apply(order))).toEqual({ a: 3, b: 3, c: 3 }),
      ),
    );
  });

  it("only a verified residency counts as a membership", () => {
    expect(
      listMemberships({ residencies: [residencyCopy("a", 1), residencyCopy("b", 2)] }),
    ).toEqual([{ buildingId: "house", unitId: "unit", relation: "tenant" }]);
  });
});
