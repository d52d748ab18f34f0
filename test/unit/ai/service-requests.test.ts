/** Tests how the built-in AI classifies a resident's request for a marketplace service. */
import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { detectLanguage, propose } from "../../../services/ai/local/request.ts";
import { categories } from "../../../services/marketplace/schemas.ts";

describe("classification of service requests", () => {
  it.each([
    ["Please clean six windows in the living room.", "cleaning"],
    ["The kitchen walls should be painted white.", "painting"],
    ["The tap in the bathroom leaks.", "plumbing"],
    ["I need somebody to carry a piano to the third floor.", "moving"],
    ["Bitte streichen Sie zwei Zimmer.", "painting"],
    ["Die Steckdose in der Küche hat keinen Strom.", "electrical"],
    [
      "Wer kann meine Tochter in Mathe unterrichten? Nachhilfe, einmal die Woche.",
      "lessons",
    ],
    ["Потрібно помити вікна у трьох кімнатах.", "cleaning"],
    ["Тече кран на кухні.", "plumbing"],
    ["Хто доглядає за дитиною ввечері?", "care"],
    ["Can somebody help me?", "other"],
  ])('"%s" gets the category %s', (text, category) => {
    expect(propose(text).category).toBe(category);
  });

  it("asks follow-up questions about missing details, in the language of the request", () => {
    expect(propose("Please clean my windows.").questions).toEqual([
      "Are cleaning things there, and is it once or every week?",
      "How much is it: rooms, pieces, square metres?",
      "Which days and hours would suit you?",
    ]);
    expect(propose("Bitte putzen Sie sechs Fenster am Samstag.").questions).toEqual([
      "Ist Putzzeug da, und soll es einmal sein oder jede Woche?",
    ]);
    expect(detectLanguage("Тече кран.")).toBe("uk");
  });

  it("any text gets a valid listing category", async () => {
    await fc.assert(
      fc.property(fc.string({ unit: "grapheme" }), (text) => {
        const { category, confidence } = propose(text);
        expect(categories).toContain(category);
        expect(confidence).toBeLessThanOrEqual(1);
      }),
    );
  });
});
