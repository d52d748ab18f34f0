/** Names of the whole world on a PDF. A character without a shape would be missing in what is read back. */
import { describe, expect, it } from "@jest/globals";
import { loadFonts } from "#shared/documents/fonts";
import { drawPdf } from "#shared/documents/pdf";
import { runsOf } from "#shared/documents/runs";
import { textOfPdf } from "#shared/documents/text-of-pdf";

const read = async (text: string, font = "regular"): Promise<string> => {
  const pdf = await drawPdf({ title: "Names", language: "en" }, (paper) => {
    paper.addPage().font(font).text(text);
  });
  return textOfPdf(pdf, { maxLength: 1_000 });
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
  ])("is printed in %s", async (_, name) => {
    expect(await read(name)).toBe(name);
    expect(await read(name, "bold")).toBe(name);
  });

  it("has Latin letters where no font has the script", async () => {
    expect(await read("Flat 3, রহিম")).toBe("Flat 3, rhim");
  });

  it("reads a limited number of fonts for a line of rare characters", () => {
    const rare = Array.from({ length: 100 }, (_, n) =>
      String.fromCodePoint(0x4e00 + 200 * n),
    );
    const runs = runsOf(rare.join(""), loadFonts().regular);
    expect(new Set(runs.map(({ font }) => font)).size).toBe(21);
  });
});
