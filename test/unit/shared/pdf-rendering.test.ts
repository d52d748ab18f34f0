/**
 * Tests names in many scripts and postal addresses on PDFs. The text is read back, which reveals any character without
 * a glyph.
 */

import { describe, expect, it } from "@jest/globals";
import { getDocumentProxy } from "unpdf";
import { drawAddressWindow, splitAddress } from "#shared/documents/envelope";
import { extractPdfText } from "#shared/documents/extract-pdf-text";
import { loadFonts } from "#shared/documents/fonts";
import { drawPdf } from "#shared/documents/pdf";
import { splitIntoRuns } from "#shared/documents/runs";

const printAndReadBack = async (text: string, font = "regular"): Promise<string> => {
  const pdf = await drawPdf({ title: "Names", language: "en" }, (paper) => {
    paper.addPage().font(font).text(text);
  });
  return extractPdfText(pdf, { maxLength: 1_000 });
};

describe("text on a PDF", () => {
  it.each([
    ["Chinese", "王小明, 北京市朝阳区"],
    ["Japanese", "山田 太郎 さくら"],
    ["Korean", "김철수"],
    ["Thai", "สมชาย ใจดี"],
    ["Hindi", "राम कुमार"],
    ["Arabic", "محمد العلي"],
    ["Hebrew", "דוד כהן"],
    ["emoji", "Anna 🎉 😀"],
  ])("prints %s characters in regular and bold", async (_, name) => {
    expect(await printAndReadBack(name)).toBe(name);
    expect(await printAndReadBack(name, "bold")).toBe(name);
  });

  it("transliterates to Latin letters if no font covers the script", async () => {
    expect(await printAndReadBack("Flat 3, রহিম")).toBe("Flat 3, rhim");
  });

  it("loads a limited number of fonts for a line of rare characters", () => {
    const rare = Array.from({ length: 100 }, (_, n) =>
      String.fromCodePoint(0x4e00 + 200 * n),
    );
    const runs = splitIntoRuns(rare.join(""), loadFonts().regular);
    expect(new Set(runs.map(({ font }) => font)).size).toBe(21);
  });
});

describe("a postal address", () => {
  it.each([
    [
      "c/o Meier, 2. OG\nWeg 1\n10115 Berlin",
      ["c/o Meier, 2. OG", "Weg 1", "10115 Berlin"],
    ],
    ["Weg 1, 10115 Berlin", ["Weg 1", "10115 Berlin"]],
    ["вул. Шевченка, 12-А, Київ, 01001", ["вул. Шевченка, 12-А", "Київ", "01001"]],
    ["1 Elm Street, 10969 Berlin, A 3.02", ["A 3.02", "1 Elm Street", "10969 Berlin"]],
    ["1 Elm Street, 10969 Berlin, 7", ["Flat 7", "1 Elm Street", "10969 Berlin"]],
  ])("splits the address %j into lines", (address, lines) =>
    expect(splitAddress(address, "1 Elm Street, 10969 Berlin")).toEqual(lines),
  );

  it.each([
    [["Ida Test", "Weg 1", "10115 Berlin"]],
    [["Erbengemeinschaft ".repeat(10), ...Array(9).fill("Lindenstraße 12, Hinterhaus")]],
  ])("fits the address into an envelope's window (case %#)", async (lines) => {
    const pdf = await drawPdf({ title: "Letter", language: "de" }, (paper) => {
      drawAddressWindow(
        paper.addPage(),
        { name: "Owners", address: "1 Elm Street" },
        lines,
      );
    });
    const page = await (await getDocumentProxy(new Uint8Array(pdf))).getPage(1);
    const toMm = (points: number): number => (points * 25.4) / 72;
    const isOutside = ({ transform: [, , , , x, y], width }) =>
      toMm(x) < 22 || toMm(x + width) > 106 || 297 - toMm(y) < 50 || 297 - toMm(y) > 89;
    const { items } = await page.getTextContent();
    expect(items.length).toBeGreaterThan(lines.length);
    expect(items.filter(isOutside)).toEqual([]);
  });
});
