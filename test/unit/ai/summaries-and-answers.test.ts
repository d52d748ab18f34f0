/** Tests AI summaries, answers with their sources, and the masking of personal data for external providers. */
import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { newId } from "#backbone/basics";
import { extractWords, parseQueryWords } from "#shared/text/words";
import { createMask } from "../../../services/ai/http/masking.ts";
import { answer } from "../../../services/ai/local/answer.ts";
import { hasOnlyQuestions, isQuestion } from "../../../services/ai/local/questions.ts";
import { summarise } from "../../../services/ai/local/summary.ts";
import { listParts } from "../../../services/ai/model.ts";

describe("summaries", () => {
  const post = { type: "post", id: newId() } as const;
  const threadFields = { revision: 1, buildingId: newId(), authorId: null, people: [] };

  it("summarises a long text by selecting sentences from it, and returns null for a short text", () => {
    expect(summarise([{ source: post, text: "The tap drips." }])).toBeNull();
    const text = Array.from(
      { length: 20 },
      (_, n) => `Sentence ${n} tells about the heating in the cellar.`,
    ).join(" ");
    const summary = summarise([{ source: post, text }]);
    expect(summary?.sources).toEqual([post]);
    expect(summary?.text.length).toBeLessThanOrEqual(600);
    for (const sentence of summary?.text.split(/(?<=\.) /) ?? [])
      expect(text).toContain(sentence);
  });

  it("truncates an overlong sentence without splitting a Unicode character", () => {
    for (const length of [597, 598, 599, 600]) {
      const text = "boiler ".repeat(100).slice(0, length) + "💧".repeat(60);
      const summary = summarise([{ source: post, text }])?.text as string;
      expect(summary.isWellFormed()).toBe(true);
      expect(summary.length).toBeLessThanOrEqual(600);
      expect(summary.endsWith("…")).toBe(true);
    }
  });

  it.each([
    "The sweep has postponed his visit to 9 March.",
    "Der Termin wurde auf den 9. März verschoben.",
    "Візит перенесли на 9 березня.",
    "He rang just now and it will be 9 March after all.",
  ])("a thread's summary gives the subject and the latest outcome: %s", (outcome) => {
    const comments = [
      "The chimney sweep was very quick last year, and left no dirt at all. ".repeat(6),
      outcome,
      "Has it really been moved?",
      "Thanks, I hope that it is not cancelled.",
    ].map((text) => ({ id: newId(), authorId: null, text }));
    const text = "Dear neighbours,\nHe comes on 2 March. Please be at home.";
    const thread = {
      ...threadFields,
      subject: post,
      title: "Chimney sweep",
      text,
      comments,
    };
    expect(summarise(listParts(thread))).toEqual({
      text: `Chimney sweep. He comes on 2 March.\n${outcome}`,
      sources: [post, { type: "comment", id: comments[1]?.id }],
    });
  });

  it.each([
    ["Thursday, then.", "Fine.", "I will bring a cake and some plates."],
    ["Dann am 14.3. um zehn.", "Gut.", "Ich bringe Kuchen und ein paar Teller mit."],
    ["Тоді у п'ятницю.", "Переносимо на середу.", "Дякую!"],
    ["It is moved to Thursday.", "Fine.", "I am away on Friday."],
  ])(
    "the summary of a five-comment thread mentions that a date was changed: %s",
    (outcome, before, after) => {
      const parts = ["We meet on Tuesday.", "Yes.", before, outcome, after, after].map(
        (text) => ({ source: post, text }),
      );
      expect(summarise(parts)?.text).toContain(outcome);
      expect(summarise(parts.slice(0, -1))).toBeNull();
    },
  );

  it("lists each quoted comment once as a source", () => {
    const comments = Array.from({ length: 8 }, (_, n) => ({
      id: newId(),
      authorId: null,
      text:
        n === 3
          ? "The heating in the cellar fails because the heating pump in the cellar is broken."
          : `Yes, number ${n} agrees with that, thank you all very much.`,
    }));
    const thread = {
      ...threadFields,
      subject: post,
      title: "Heating",
      text: "The heating in the cellar is broken.",
      comments,
    };
    const summary = summarise(listParts(thread));
    expect(summary?.text).toContain("pump");
    expect(summary?.sources).toContainEqual({ type: "comment", id: comments[3]?.id });
    const keys = summary?.sources.map(({ type, id }) => `${type}/${id}`) ?? [];
    expect(new Set(keys).size).toBe(keys.length);
  });
});

describe("answers", () => {
  const passage = (question: string, title: string, text: string) => {
    const textWords = extractWords(`${title} ${text}`);
    const matches = parseQueryWords(question).flatMap(({ word: asked }) => {
      const words = textWords.filter((word) => word.startsWith(asked.slice(0, 5)));
      return words.length > 0 ? [{ asked, words }] : [];
    });
    return { title, text, matches };
  };
  const ask = (question: string, ...texts: [string, string][]) =>
    answer({
      question,
      asked: parseQueryWords(question).map(({ word }) => word),
      passages: texts.map(([title, text]) => passage(question, title, text)),
    });

  it("quotes the matching sentence of the relevant text, and names its source", () => {
    const result = ask(
      "When is the heating repaired?",
      ["Barbecue", "We meet on Sunday. Bring salad."],
      [
        "Heating",
        "The heating in the cellar is repaired on Monday. Bring blankets until then.",
      ],
    );
    expect(result).toEqual({
      text: "The heating in the cellar is repaired on Monday.",
      sources: [1],
    });
  });

  it('answers a "when" question with the sentence that contains a time', () => {
    const result = ask("When is the water turned off?", [
      "Water",
      "The water is turned off in the whole building. It begins on Tuesday at 9:00. Store some.",
    ]);
    expect(result?.text).toBe(
      "The water is turned off in the whole building. It begins on Tuesday at 9:00.",
    );
  });

  it("quotes a long sentence in full or not at all", () => {
    const rule = (times: number) =>
      `A dog ${"and any other animal ".repeat(times)}needs consent.`;
    expect(ask("Can I have a dog?", ["Pets", rule(40)])?.text).toBe(rule(40));
    expect(ask("Can I have a dog?", ["Pets", rule(90)])).toBeNull();
  });

  it.each([
    [
      "Welcome. It is forbidden to:\n- shake rugs\n- grill on the balcony",
      "It is forbidden to: grill on the balcony",
    ],
    [
      "Not allowed:\nShaking rugs\nA grill on the balcony\nThank you.",
      "Not allowed: A grill on the balcony",
    ],
    [
      "In the summer, all residents may grill on the balcony of their flat\nonly with an electric grill.",
      "In the summer, all residents may grill on the balcony of their flat only with an electric grill.",
    ],
  ])(
    "a quoted rule includes the introduction or condition that reverses its meaning: %s",
    (text, quoted) =>
      expect(ask("Can I grill on the balcony?", ["Rules", text])?.text).toBe(quoted),
  );

  it("quotes a document's paragraph only if it contains the question's terms together", () => {
    const pets = "A dog may be kept. This needs our written consent.";
    const askRules = (question: string) =>
      answer({
        question,
        asked: parseQueryWords(question).map(({ word }) => word),
        passages: [
          {
            ...passage(question, "Rules", `${pets}\nThe sauna is shut.`),
            type: "document",
          },
        ],
      });
    expect(askRules("Can I have a dog?")?.text).toBe(pets);
    expect(askRules("Can a dog be in the sauna?")).toBeNull();
  });

  it("does not use a text that merely asks the same question as a source", () => {
    const question = "When is the heating repaired?";
    for (const [title, text] of [
      ["Heating", question],
      [question, "Does anybody know?"],
      [
        "When is the heating repaired",
        "Hello, does anyone know when the heating is repaired? Thanks!",
      ],
      [question, "I am freezing, and it has been so since Monday."],
      ["Heating", "Please tell me when the heating is repaired."],
    ] as [string, string][])
      expect([title, text, ask(question, [title, text])]).toEqual([title, text, null]);
    const fromNotice = ask(
      question,
      [question, question],
      ["Notice", "The heating is repaired on Monday."],
    );
    expect(fromNotice).toEqual({
      text: "The heating is repaired on Monday.",
      sources: [1],
    });
    const fromSameText = ask(question, [
      question,
      "When? The heating is repaired on Tuesday at 9:00.",
    ]);
    expect(fromSameText?.text).toBe("The heating is repaired on Tuesday at 9:00.");
  });

  it.each([
    ["Wann wird die Heizung repariert", true],
    ["Weiß jemand, wann die Heizung repariert wird", true],
    ["Коли полагодять опалення?", true],
    ["Чи знає хтось, коли буде вода", true],
    ["暖房はいつ直りますか？", true],
    ["When the pump fails, call the caretaker.", false],
    ["Wann die Heizung ausfällt, ist unklar.", false],
    ["The heating is repaired on Monday.", false],
    ["Опалення полагодять у понеділок.", false],
  ])('"%s" is recognised as a question: %s', (sentence, expected) =>
    expect(isQuestion(sentence)).toBe(expected),
  );

  it("recognises a text that contains only questions, ignoring greetings and thanks", () => {
    expect(
      hasOnlyQuestions({
        title: "Heizung",
        text: "Hallo zusammen! Wann wird sie repariert? Vielen Dank!",
      }),
    ).toBe(true);
    expect(
      hasOnlyQuestions({ title: "Heizung", text: "Wann wird sie repariert? Am Montag." }),
    ).toBe(false);
    expect(hasOnlyQuestions({ title: "Lift is out", text: "" })).toBe(false);
  });

  it("gives no answer if no text matches more than half of the question's terms", () => {
    expect(
      ask("What is the wifi password?", ["Wifi", "The wifi in the lobby is new."]),
    ).toBeNull();
    expect(ask("Who has a ladder?")).toBeNull();
  });
});

describe("masking of personal data", () => {
  const text =
    "Ann Smith (ann.smith@example.com, +49 170 1234567, 030/1234-567) has IBAN DE44 5001 0517 5407 3249 31, card 4111 1111 1111 1111. Ask Ann or Smith; Annabel lives at 12 Rose Street since 2019.";

  it("replaces e-mail addresses, phone and account numbers and names with stable placeholders, and restores them", () => {
    const mask = createMask(["Ann Smith"], "abc");
    const hidden = mask.hide(text);
    for (const secret of [
      "Ann Smith",
      "ann.smith",
      "1234567",
      "1234-567",
      "5407",
      "4111",
      "Ask Ann ",
      "or Smith",
    ])
      expect(hidden).not.toContain(secret);
    for (const visibleText of ["Annabel", "12 Rose Street", "2019"])
      expect(hidden).toContain(visibleText);
    expect(mask.hide(text)).toBe(hidden);
    expect(mask.show(hidden)).toBe(text);
  });

  it("masks data that contains invisible or full-width characters", () => {
    const mask = createMask(["Ann Smith"]);
    for (const secret of [
      "ann\u200b.smith@exam\u00adple.com",
      "+49 170\u2060 1234567",
      "An\u00adn Smith",
      "ａｎｎ＠example.com",
    ])
      expect(mask.hide(`Ask ${secret} today.`)).toMatch(
        /^Ask \[[A-Z]+_\d+_[0-9a-f]{6}\] today\.$/,
      );
  });

  it("masks names that contain regular expression characters", () => {
    for (const name of ["Anna-Lena O'Neil", "J. (Jo) *Star* [x]\\", "Zoë/Bob+1?$^|{}"]) {
      const mask = createMask([name]);
      expect(mask.hide(`Ask ${name} for it.`)).not.toContain(name);
      expect(mask.show(mask.hide(`Ask ${name} for it.`))).toBe(`Ask ${name} for it.`);
    }
  });

  it("unmasking a masked text returns the original text", async () => {
    const word = fc.constantFrom(
      "Ann",
      "a@b.example",
      "+491701234567",
      "hello",
      "[NAME_1_abc]",
      "4111111111111111",
      ".",
    );
    await fc.assert(
      fc.property(fc.array(word, { maxLength: 20 }), (words) => {
        const mask = createMask(["Ann"], "def");
        expect(mask.show(mask.hide(words.join(" ")))).toBe(words.join(" "));
      }),
    );
  });

  it("leaves a forged placeholder unchanged when unmasking", () => {
    const mask = createMask(["Ann Smith"]);
    const hidden = mask.hide("Mail ann@example.com");
    expect(mask.show("[EMAIL_1] [EMAIL_1_000000] [NAME_1]")).toBe(
      "[EMAIL_1] [EMAIL_1_000000] [NAME_1]",
    );
    expect(mask.show(hidden)).toBe("Mail ann@example.com");
  });
});
