/** Tests the limits on how much a user may write in the community. */
import { describe, expect, it } from "@jest/globals";
import { firstIdAt } from "#backbone/basics";
import {
  checkSilence,
  recordText,
  type SubmittedText,
  type WritingLogDoc,
} from "../../../services/community/writing-limits/limit-rules.ts";

const now = new Date("2027-10-31T00:30:00Z");
const HOUR = 3_600_000;
const at = (hours: number) => new Date(now.getTime() + hours * HOUR);
/** Creates the empty writing log of an account that is `ageInHours` old. */
const account = (ageInHours: number): WritingLogDoc => ({
  _id: firstIdAt(at(-ageInHours)),
  written: [],
});
const codeOf = (action: () => unknown): [string, number?] => {
  try {
    action();
    return [""];
  } catch (error) {
    const { code, data } = error as { code: string; data: { retryAfter?: number } };
    return data.retryAfter === undefined ? [code] : [code, data.retryAfter];
  }
};
/** Records `count` different texts, one per minute. */
const writeTexts = (
  log: WritingLogDoc,
  type: SubmittedText["type"],
  count: number,
  from = now,
): WritingLogDoc =>
  Array.from({ length: count }).reduce<WritingLogDoc>(
    (currentLog, _, index) =>
      recordText(
        currentLog,
        { type, text: `Number ${index} of something` },
        new Date(from.getTime() + index * 60_000),
      ),
    log,
  );
const submission = (
  type: SubmittedText["type"],
  text = "A text that nobody has written yet",
): SubmittedText => ({ type, text });

describe("writing limits", () => {
  it("limits an account to three posts and ten comments on its first day, and says when to retry", () => {
    const newAccount = account(1);
    expect(
      codeOf(() =>
        recordText(writeTexts(newAccount, "post", 3), submission("post"), at(2)),
      ),
    ).toEqual(["FIRST_DAY_LIMIT", 21 * 3_600]);
    expect(
      codeOf(() =>
        recordText(writeTexts(newAccount, "comment", 10), submission("comment"), at(2)),
      )[0],
    ).toBe("FIRST_DAY_LIMIT");
    expect(
      codeOf(() =>
        recordText(writeTexts(newAccount, "message", 20), submission("message"), at(2)),
      ),
    ).toEqual([""]);
    // The limit depends on the account's age, not on the time of its first post.
    expect(
      codeOf(() =>
        recordText(writeTexts(account(25), "post", 3), submission("post"), at(2)),
      ),
    ).toEqual([""]);
  });

  it("allows ten posts per hour, and the next one when the first is an hour old", () => {
    const busy = writeTexts(account(100), "post", 10);
    expect(codeOf(() => recordText(busy, submission("post"), at(0.5)))).toEqual([
      "WRITING_TOO_FAST",
      1_800,
    ]);
    expect(codeOf(() => recordText(busy, submission("comment"), at(0.5)))).toEqual([""]);
    expect(codeOf(() => recordText(busy, submission("post"), at(1)))).toEqual([""]);
  });

  it("rejects the same text within a day, ignoring spacing and case, but allows repeated short texts", () => {
    const afterFirstPost = recordText(
      account(100),
      submission("post", "Cheap  loans\nfor everybody!"),
      now,
    );
    const sameText = submission("post", " cheap loans for EVERYBODY! ");
    expect(codeOf(() => recordText(afterFirstPost, sameText, at(23)))).toEqual([
      "SAME_TEXT",
    ]);
    expect(codeOf(() => recordText(afterFirstPost, sameText, at(25)))).toEqual([""]);
    const thanks = recordText(account(100), submission("comment", "Thank you!"), now);
    expect(
      codeOf(() => recordText(thanks, submission("comment", "Thank you!"), now)),
    ).toEqual([""]);
  });

  it("rejects the same message after it has been sent five times", () => {
    const invitation = submission("message", "We celebrate on Saturday, do come!");
    let log = account(100);
    for (let n = 0; n < 5; n++) log = recordText(log, invitation, now);
    expect(codeOf(() => recordText(log, invitation, now))).toEqual(["SAME_TEXT"]);
  });

  it("the history used for the limits stores no plain text, and drops entries after a day", () => {
    const log = recordText(
      recordText(account(100), submission("post"), now),
      submission("post", "Another one of them"),
      at(25),
    );
    expect(log.written).toHaveLength(1);
    expect(JSON.stringify(log)).not.toContain("Another");
  });
});

it("a muted user can write again when the mute expires", () => {
  const silence = {
    _id: "s",
    buildingId: "b",
    userId: "u",
    until: at(1),
    reason: "Spam.",
    byId: null,
    createdAt: now,
  };
  expect(codeOf(() => checkSilence(silence, now))).toEqual(["SILENCED"]);
  expect(codeOf(() => checkSilence(silence, at(1)))).toEqual([""]);
});
