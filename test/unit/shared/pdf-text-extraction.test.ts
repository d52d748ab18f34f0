/** Tests extracting the text of PDFs, with limits on length, time and memory. */
import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { cleanUpText, extractPdfText } from "#shared/documents/extract-pdf-text";
import { joinParagraphs } from "#shared/documents/paragraphs";
import { drawPdf } from "#shared/documents/pdf";
import { splitIntoChunks } from "../../../services/residency/documents/model.ts";
import { DOCUMENTS } from "../../support/sets/house-rules.ts";

const maxLength = 1_000;

describe("PDF text extraction", () => {
  it("extracts Latin and Cyrillic text, up to the maximum length", async () => {
    const pdf = await drawPdf({ title: "Rules", language: "uk" }, (sheet) => {
      sheet.addPage().font("regular").text("Größe des Kellers").text("Тиша з десятої");
    });
    expect(await extractPdfText(pdf, { maxLength })).toBe(
      "Größe des Kellers\nТиша з десятої",
    );
    expect(await extractPdfText(pdf, { maxLength: 5 })).toBe("Größe");
  });

  it("stops reading at the limit on time or memory", async () => {
    // Timers check these limits, so a short file could be read to its end before the first check.
    const pdf = await drawPdf({ title: "Rules", language: "en" }, (sheet) => {
      for (let page = 0; page < 1_000; page++) sheet.addPage();
      sheet.font("regular").text("The end");
    });
    const read = (limits) => extractPdfText(pdf, { maxLength, ...limits });
    expect(await read({})).toBe("The end");
    expect(await read({ maxMs: 1 })).toBe("");
    expect(await read({ maxBytes: 1 })).toBe("");
  });

  it("returns an empty text for a broken file", async () => {
    expect(
      await extractPdfText(Buffer.from("%PDF-1.4 and nothing else"), { maxLength }),
    ).toBe("");
  });

  it("removes invisible characters and extra whitespace", () => {
    expect(cleanUpText("Haus\u00adordnung  gilt\u0000 \n\n für alle ")).toBe(
      "Hausordnung gilt\nfür alle",
    );
  });

  it("restores the original paragraphs across line, column and page breaks", async () => {
    const paragraphs = DOCUMENTS.flatMap(({ title, body }) => [
      title,
      ...body.split("\n"),
    ]);
    const layouts = [
      { size: 11, options: { paragraphGap: 8 } },
      { size: 16, options: { align: "justify", lineGap: 16, paragraphGap: 16 } },
      { size: 13, options: { columns: 2, paragraphGap: 8 } },
    ];
    for (const { size, options } of layouts) {
      const pdf = await drawPdf({ title: "Rules", language: "en" }, (sheet) => {
        sheet.addPage({ size: "A4", margin: 72 }).font("regular").fontSize(size);
        sheet.text(paragraphs.join("\n"), options);
      });
      const extractedLines = (await extractPdfText(pdf, { maxLength: 10_000 })).split(
        "\n",
      );
      // Two paragraphs may be joined, but no paragraph may be split.
      expect(
        paragraphs.filter(
          (paragraph) => !extractedLines.some((line) => line.includes(paragraph)),
        ),
      ).toEqual([]);
      expect(extractedLines.length).toBeGreaterThan(0.9 * paragraphs.length);
    }
  });

  const line = (text, y, overrides = {}) => ({
    text,
    y,
    left: 0,
    right: text.length * 5,
    size: 10,
    hasCells: false,
    ...overrides,
  });
  const lines = (...texts) => texts.map((text, index) => line(text, index * 12));

  it.each([
    [
      lines(
        "Das Abstellen von Rädern ist laut der Haus-",
        "ordnung und der Anweisung des Amtes für U-",
        "Bahnen nicht gestattet.",
        "Ruhezeiten",
      ),
      "Das Abstellen von Rädern ist laut der Hausordnung und der Anweisung des Amtes für U-Bahnen nicht gestattet.\nRuhezeiten",
    ],
    [
      lines(
        "Die Tiefgarage bleibt geschlossen bis zum",
        "3. Oktober, außer für die Feuerwehr.",
        "4. Der Hof bleibt frei.",
      ),
      "Die Tiefgarage bleibt geschlossen bis zum 3. Oktober, außer für die Feuerwehr.\n4. Der Hof bleibt frei.",
    ],
    [
      [
        line("Not allowed:", 0),
        line("grills", 12, { left: 20 }),
        line("\uf0b7 dogs", 24, { left: 20 }),
        line("Thank you.", 48),
      ],
      "Not allowed:\n• grills\n• dogs\nThank you.",
    ],
    [
      ["Flat 1 Oak 300.00 EUR each month", "Flat 2 Elm 250.00 EUR each month"].map(
        (text, index) => line(text, index * 12, { hasCells: true }),
      ),
      "Flat 1 Oak 300.00 EUR each month\nFlat 2 Elm 250.00 EUR each month",
    ],
  ])(
    "rejoins hyphenated words, and keeps list items and table rows on their own lines (case %#)",
    (page, text) => expect(joinParagraphs([page])).toBe(text),
  );

  it("a header, footer or footnote does not interrupt a sentence", () => {
    const page = (number, ...body) => [
      line("Alder Court", 0),
      ...body,
      line(`Page ${number} of 2`, 800),
    ];
    const pages = [
      page(
        1,
        line("Hunde dürfen gehalten werden, aber nur mit", 700),
        line("1 Siehe Vertrag", 760, { size: 8 }),
      ),
      page(2, line("Zustimmung der Verwaltung.", 50)),
    ];
    expect(joinParagraphs(pages).split("\n")[0]).toBe(
      "Hunde dürfen gehalten werden, aber nur mit Zustimmung der Verwaltung.",
    );
  });

  it("splits a long text into chunks at sentence ends", () => {
    const pieces = splitIntoChunks(
      "Dogs may be kept only with written consent. ".repeat(500).trim(),
    );
    expect(pieces.map((piece) => /^Dogs.*consent\.$/.test(piece))).toEqual([
      true,
      true,
      true,
    ]);
  });

  it("the chunks contain the whole text and stay within the size limit", async () => {
    const line = fc.string({ minLength: 1, maxLength: 400 });
    await fc.assert(
      fc.property(fc.array(line, { maxLength: 200 }), (lines) => {
        const text = lines.join("\n").trim();
        const pieces = splitIntoChunks(text);
        const stripWhitespace = (input: string) => input.replace(/\s/g, "");
        expect(stripWhitespace(pieces.join(""))).toBe(stripWhitespace(text));
        expect(pieces.every(({ length }) => length > 0 && length <= 9_000)).toBe(true);
      }),
      { numRuns: 50 },
    );
  });
});
