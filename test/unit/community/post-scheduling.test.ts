/** Tests scheduling, pinning, expiring and undoing posts, and addressing them to floors and sections. */
import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import type { Actor } from "#shared/actor";
import {
  newPost,
  type PostDoc,
  type PostParams,
} from "../../../services/community/model.ts";
import {
  checkUndo,
  computeNextChange,
  computeUndoDeadline,
  expire,
  parseSchedule,
  pin,
  publish,
  SORT_KEY_PATTERN,
  unpin,
} from "../../../services/community/notices/notices.ts";
import { matchesLocation } from "../../../services/community/texts/audience.ts";
import { codeOf } from "../../support/code-of.ts";

const now = new Date("2027-03-28T00:59:50Z");
const at = (seconds: number) => new Date(now.getTime() + seconds * 1_000);
const person = (userId: string, role?: "manager" | "staff"): Actor => ({
  userId,
  sessionId: "s",
  roles: role ? [{ role, buildingId: "lime" }] : [],
  memberships: [{ buildingId: "lime", unitId: "A1", relation: "tenant" }],
});
const manager = person("mara", "manager");
const postParams: PostParams = {
  kind: "announcement",
  title: "Water",
  body: "It is turned off.",
};
const post = (overrides: Partial<PostParams> = {}, by = manager): PostDoc =>
  newPost(newId(), { ...postParams, ...overrides }, "lime", by, now);

describe("post scheduling and pinning", () => {
  it("a scheduled post is hidden until its time, and then sorts as the newest", () => {
    const scheduled = post({ publishAt: at(60).toISOString() });
    expect([scheduled.status, computeNextChange(scheduled)]).toEqual([
      "hidden",
      { step: "publish", at: at(60) },
    ]);
    const otherPost = post();
    const published = publish(scheduled, newId(), at(60));
    expect(published).toMatchObject({
      status: "visible",
      publishedAt: at(60),
      version: 2,
    });
    expect([
      published.publishAt,
      computeNextChange(published),
      published.place > otherPost.place,
    ]).toEqual([undefined, undefined, true]);
  });

  it("a pinned post sorts above newer posts until it is unpinned", () => {
    const pinned = pin(post(), at(60), now);
    const newer = post();
    expect([pinned.place > newer.place, SORT_KEY_PATTERN.test(pinned.place)]).toEqual([
      true,
      true,
    ]);
    expect(computeNextChange(pinned)).toEqual({ step: "unpin", at: at(60) });
    const unpinned = unpin(pinned, at(60));
    expect([
      unpinned.place < newer.place,
      SORT_KEY_PATTERN.test(unpinned.place),
      computeNextChange(unpinned),
    ]).toEqual([true, true, undefined]);
    expect(pin(pin(post(), null, now), null, now).place.match(/pinned/g)).toHaveLength(1);
    expect(computeNextChange(pin(post(), null, now))).toBeUndefined();
  });

  it("an expired post loses its pin, and expired or unpublished posts can't be pinned", () => {
    const times = {
      expiresAt: at(100).toISOString(),
      pinnedUntil: at(200).toISOString(),
    };
    const expiredPost = expire(post(times), at(100));
    expect(computeNextChange(post(times))).toEqual({ step: "expire", at: at(100) });
    expect([
      expiredPost.expired,
      expiredPost.pinnedUntil,
      computeNextChange(expiredPost),
    ]).toEqual([true, undefined, undefined]);
    expect(codeOf(() => pin(expiredPost, null, at(101)))).toBe("POST_EXPIRED");
    expect(codeOf(() => pin(post({ publishAt: at(9).toISOString() }), null, now))).toBe(
      "NOT_PUBLISHED",
    );
  });

  it("rejects a publication or expiry time that is in the past or in the wrong order", () => {
    const getScheduleError = (times: object) => codeOf(() => parseSchedule(times, now));
    expect(getScheduleError({ publishAt: now.toISOString() })).toBe("TIME_ORDER");
    expect(
      getScheduleError({
        publishAt: at(10).toISOString(),
        expiresAt: at(10).toISOString(),
      }),
    ).toBe("TIME_ORDER");
    expect(getScheduleError({ expiresAt: at(-1).toISOString() })).toBe("TIME_ORDER");
    // A valid schedule, given with UTC offsets just after the hour that daylight saving skips.
    expect(
      getScheduleError({
        publishAt: "2027-03-28T03:00:00+02:00",
        expiresAt: "2027-03-28T03:00:01+02:00",
      }),
    ).toBe("");
  });

  it("the author can undo an announcement for 15 seconds, but not an emergency", () => {
    const announcement = post();
    expect(computeUndoDeadline(announcement)).toEqual(at(15));
    expect(codeOf(() => checkUndo(announcement, manager, at(14)))).toBe("");
    expect(codeOf(() => checkUndo(announcement, manager, at(15)))).toBe("UNDO_TOO_LATE");
    expect(codeOf(() => checkUndo(announcement, person("max", "manager"), now))).toBe(
      "AUTHOR_ONLY",
    );
    expect(codeOf(() => checkUndo(post({ kind: "emergency" }), manager, now))).toBe(
      "UNDO_TOO_LATE",
    );
    expect(
      codeOf(() =>
        checkUndo(post({ publishAt: at(900).toISOString() }), manager, at(600)),
      ),
    ).toBe("");
  });

  it("a caretaker can post an emergency but no announcement, and a resident can't pin", () => {
    const caretaker = person("carl", "staff");
    expect(post({ kind: "emergency" }, caretaker).public).toBe(true);
    expect(codeOf(() => post({}, caretaker))).toBe("MANAGERS_ONLY");
    expect(codeOf(() => post({ kind: "emergency" }, person("ann")))).toBe(
      "MANAGERS_ONLY",
    );
    const pinned = { kind: "post" as const, pinnedUntil: at(9).toISOString() };
    expect(codeOf(() => post(pinned, person("ann")))).toBe("MANAGERS_ONLY");
  });
});

describe("floors and sections", () => {
  it("a unit must match both the floor and the section if both are given", () => {
    const unit = { name: "B 2.01", floor: 2 };
    expect(matchesLocation({ floors: [2, 3] })(unit)).toBe(true);
    expect(matchesLocation({ sections: ["b"] })(unit)).toBe(true);
    expect(matchesLocation({ floors: [1], sections: ["B"] })(unit)).toBe(false);
    expect(matchesLocation({ floors: [2] })({ name: "Cellar", floor: null })).toBe(false);
    const units = ["A 1", "a\u00a01.03", "A 10", "A 12.1", "AB 1", "B 1"];
    const findUnits = (section: string) =>
      units.filter((name) =>
        matchesLocation({ sections: [section] })({ name, floor: null }),
      );
    expect(findUnits("A 1")).toEqual(["A 1", "a\u00a01.03"]);
    expect(findUnits("A")).toEqual(["A 1", "a\u00a01.03", "A 10", "A 12.1"]);
  });
});
