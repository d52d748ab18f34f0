/** How long and where a post stands, by the clock that is passed in. */
import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import type { Actor } from "#shared/actor";
import {
  newPost,
  type PostDoc,
  type PostParams,
} from "../../services/community/model.ts";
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
} from "../../services/community/notices/notices.ts";
import { matchesLocation } from "../../services/community/texts/audience.ts";
import { codeOf } from "../support/code-of.ts";

const now = new Date("2027-03-28T00:59:50Z");
const at = (seconds: number) => new Date(now.getTime() + seconds * 1_000);
const person = (userId: string, role?: "manager" | "staff"): Actor => ({
  userId,
  sessionId: "s",
  roles: role ? [{ role, buildingId: "lime" }] : [],
  memberships: [{ buildingId: "lime", unitId: "A1", relation: "tenant" }],
});
const manager = person("mara", "manager");
const asked: PostParams = {
  kind: "announcement",
  title: "Water",
  body: "It is turned off.",
};
const post = (more: Partial<PostParams> = {}, by = manager): PostDoc =>
  newPost(newId(), { ...asked, ...more }, "lime", by, now);

describe("a post", () => {
  it("that is scheduled is hidden until then, and new in the feed when it comes", () => {
    const waiting = post({ publishAt: at(60).toISOString() });
    expect([waiting.status, computeNextChange(waiting)]).toEqual([
      "hidden",
      { step: "publish", at: at(60) },
    ]);
    const other = post();
    const there = publish(waiting, newId(), at(60));
    expect(there).toMatchObject({ status: "visible", publishedAt: at(60), version: 2 });
    expect([
      there.publishAt,
      computeNextChange(there),
      there.place > other.place,
    ]).toEqual([undefined, undefined, true]);
  });

  it("that is pinned stands above newer ones, until its time or somebody takes it down", () => {
    const pinned = pin(post(), at(60), now);
    const newer = post();
    expect([pinned.place > newer.place, SORT_KEY_PATTERN.test(pinned.place)]).toEqual([
      true,
      true,
    ]);
    expect(computeNextChange(pinned)).toEqual({ step: "unpin", at: at(60) });
    const down = unpin(pinned, at(60));
    expect([
      down.place < newer.place,
      SORT_KEY_PATTERN.test(down.place),
      computeNextChange(down),
    ]).toEqual([true, true, undefined]);
    expect(pin(pin(post(), null, now), null, now).place.match(/pinned/g)).toHaveLength(1);
    expect(computeNextChange(pin(post(), null, now))).toBeUndefined();
  });

  it("expires once, off its pin, and is not pinned again", () => {
    const due = { expiresAt: at(100).toISOString(), pinnedUntil: at(200).toISOString() };
    const old = expire(post(due), at(100));
    expect(computeNextChange(post(due))).toEqual({ step: "expire", at: at(100) });
    expect([old.expired, old.pinnedUntil, computeNextChange(old)]).toEqual([
      true,
      undefined,
      undefined,
    ]);
    expect(codeOf(() => pin(old, null, at(101)))).toBe("POST_EXPIRED");
    expect(codeOf(() => pin(post({ publishAt: at(9).toISOString() }), null, now))).toBe(
      "NOT_PUBLISHED",
    );
  });

  it("has times that follow each other", () => {
    const order = (times: object) => codeOf(() => parseSchedule(times, now));
    expect(order({ publishAt: now.toISOString() })).toBe("TIME_ORDER");
    expect(
      order({ publishAt: at(10).toISOString(), expiresAt: at(10).toISOString() }),
    ).toBe("TIME_ORDER");
    expect(order({ expiresAt: at(-1).toISOString() })).toBe("TIME_ORDER");
    // Named by an offset, over the hour that the clock skips.
    expect(
      order({
        publishAt: "2027-03-28T03:00:00+02:00",
        expiresAt: "2027-03-28T03:00:01+02:00",
      }),
    ).toBe("");
  });

  it("of a manager can be taken back for 15 seconds, by its author; an emergency can't", () => {
    const news = post();
    expect(computeUndoDeadline(news)).toEqual(at(15));
    expect(codeOf(() => checkUndo(news, manager, at(14)))).toBe("");
    expect(codeOf(() => checkUndo(news, manager, at(15)))).toBe("UNDO_TOO_LATE");
    expect(codeOf(() => checkUndo(news, person("max", "manager"), now))).toBe(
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

  it("of a caretaker may be an emergency, and no announcement; nobody else pins", () => {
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
  it("both hold where both are named", () => {
    const unit = { name: "B 2.01", floor: 2 };
    expect(matchesLocation({ floors: [2, 3] })(unit)).toBe(true);
    expect(matchesLocation({ sections: ["b"] })(unit)).toBe(true);
    expect(matchesLocation({ floors: [1], sections: ["B"] })(unit)).toBe(false);
    expect(matchesLocation({ floors: [2] })({ name: "Cellar", floor: null })).toBe(false);
    const units = ["A 1", "a\u00a01.03", "A 10", "A 12.1", "AB 1", "B 1"];
    const of = (section: string) =>
      units.filter((name) =>
        matchesLocation({ sections: [section] })({ name, floor: null }),
      );
    expect(of("A 1")).toEqual(["A 1", "a\u00a01.03"]);
    expect(of("A")).toEqual(["A 1", "a\u00a01.03", "A 10", "A 12.1"]);
  });
});
