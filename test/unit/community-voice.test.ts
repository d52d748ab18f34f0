/** How much somebody may write, and what they are told when it is too much. */
import { describe, expect, it } from "@jest/globals";
import { firstIdAt } from "#backbone/basics";
import {
  checkSilence,
  recordText,
  type SubmittedText,
  type WritingLogDoc,
} from "../../services/community/writing-limits/limit-rules.ts";

const now = new Date("2027-10-31T00:30:00Z");
const HOUR = 3_600_000;
const at = (hours: number) => new Date(now.getTime() + hours * HOUR);
/** Made so many hours ago. */
const account = (age: number): WritingLogDoc => ({
  _id: firstIdAt(at(-age)),
  written: [],
});
const codeOf = (make: () => unknown): [string, number?] => {
  try {
    make();
    return [""];
  } catch (error) {
    const { code, data } = error as { code: string; data: { retryAfter?: number } };
    return data.retryAfter === undefined ? [code] : [code, data.retryAfter];
  }
};
/** Says so many different things, one a minute. */
const say = (
  voice: WritingLogDoc,
  type: SubmittedText["type"],
  count: number,
  from = now,
): WritingLogDoc =>
  Array.from({ length: count }).reduce<WritingLogDoc>(
    (so, _, index) =>
      recordText(
        so,
        { type, text: `Number ${index} of something` },
        new Date(from.getTime() + index * 60_000),
      ),
    voice,
  );
const words = (
  type: SubmittedText["type"],
  text = "A text that nobody has written yet",
): SubmittedText => ({ type, text });

describe("an account", () => {
  it("of its first day writes three posts and ten comments, and is told when it may go on", () => {
    const fresh = account(1);
    expect(codeOf(() => recordText(say(fresh, "post", 3), words("post"), at(2)))).toEqual(
      ["FIRST_DAY_LIMIT", 21 * 3_600],
    );
    expect(
      codeOf(() => recordText(say(fresh, "comment", 10), words("comment"), at(2)))[0],
    ).toBe("FIRST_DAY_LIMIT");
    expect(
      codeOf(() => recordText(say(fresh, "message", 20), words("message"), at(2))),
    ).toEqual([""]);
    // It was made long before its first post.
    expect(
      codeOf(() => recordText(say(account(25), "post", 3), words("post"), at(2))),
    ).toEqual([""]);
  });

  it("writes ten posts an hour: the next one is possible when the first of them is an hour old", () => {
    const busy = say(account(100), "post", 10);
    expect(codeOf(() => recordText(busy, words("post"), at(0.5)))).toEqual([
      "WRITING_TOO_FAST",
      1_800,
    ]);
    expect(codeOf(() => recordText(busy, words("comment"), at(0.5)))).toEqual([""]);
    expect(codeOf(() => recordText(busy, words("post"), at(1)))).toEqual([""]);
  });

  it("does not write the same twice a day, however it spaces it; a short thanks is no copy", () => {
    const once = recordText(
      account(100),
      words("post", "Cheap  loans\nfor everybody!"),
      now,
    );
    const again = words("post", " cheap loans for EVERYBODY! ");
    expect(codeOf(() => recordText(once, again, at(23)))).toEqual(["SAME_TEXT"]);
    expect(codeOf(() => recordText(once, again, at(25)))).toEqual([""]);
    const thanks = recordText(account(100), words("comment", "Thank you!"), now);
    expect(codeOf(() => recordText(thanks, words("comment", "Thank you!"), now))).toEqual(
      [""],
    );
  });

  it("sends the same message to a few people, not to the whole house", () => {
    const invitation = words("message", "We celebrate on Saturday, do come!");
    let voice = account(100);
    for (let n = 0; n < 5; n++) voice = recordText(voice, invitation, now);
    expect(codeOf(() => recordText(voice, invitation, now))).toEqual(["SAME_TEXT"]);
  });

  it("keeps of what it wrote a digest and a day", () => {
    const voice = recordText(
      recordText(account(100), words("post"), now),
      words("post", "Another one of them"),
      at(25),
    );
    expect(voice.written).toHaveLength(1);
    expect(JSON.stringify(voice)).not.toContain("Another");
  });
});

it("a silence ends by itself", () => {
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
