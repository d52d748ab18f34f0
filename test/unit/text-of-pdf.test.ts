/** What PDFs say, also where they are made to take all time and memory that there is. */
import { describe, expect, it } from "@jest/globals";
import fc from "fast-check";
import { drawPdf } from "#shared/documents/pdf";
import { readable, textOfPdf } from "#shared/documents/text-of-pdf";
import { piecesOf } from "../../services/residency/documents/model.ts";

const maxLength = 1_000;

describe("the text of a PDF", () => {
  it("is read in every script, up to the length that is asked for", async () => {
    const pdf = await drawPdf({ title: "Rules", language: "uk" }, (sheet) => {
      sheet.addPage().font("regular").text("Größe des Kellers").text("Тиша з десятої");
    });
    expect(await textOfPdf(pdf, { maxLength })).toBe("Größe des Kellers\nТиша з десятої");
    expect(await textOfPdf(pdf, { maxLength: 5 })).toBe("Größe");
    expect(await textOfPdf(pdf, { maxLength, maxMs: 1 })).toBe("");
    expect(await textOfPdf(pdf, { maxLength, maxBytes: 1 })).toBe("");
  });

  it("is none where the file is broken", async () => {
    expect(await textOfPdf(Buffer.from("%PDF-1.4 and nothing else"), { maxLength })).toBe(
      "",
    );
  });

  it("has whole words, and nothing that is not seen", () => {
    expect(readable("Haus-\nordnung  gilt\u0000 \n\n für U-\nBahn und E-Mail ")).toBe(
      "Hausordnung gilt\nfür U-\nBahn und E-Mail",
    );
  });

  it("is cut into pieces that hold all of it", () => {
    const line = fc.string({ minLength: 1, maxLength: 400 });
    fc.assert(
      fc.property(fc.array(line, { maxLength: 200 }), (lines) => {
        const text = lines.join("\n").trim();
        const pieces = piecesOf(text);
        const bare = (all: string) => all.replace(/\s/g, "");
        expect(bare(pieces.join(""))).toBe(bare(text));
        expect(pieces.every(({ length }) => length > 0 && length <= 9_000)).toBe(true);
      }),
      { numRuns: 50 },
    );
  });
});
