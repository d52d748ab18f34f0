/** The demo's pictures, which are the symbols of one SVG file. Uploads take no SVG. */
import { readFile } from "node:fs/promises";
import sharp from "sharp";

/** @param name the id of a symbol @returns a PNG */
export async function draw(name: string): Promise<Buffer> {
  const symbols = await readFile(new URL("./drawings.svg", import.meta.url), "utf8");
  const picture = symbols.replace("</svg>", `<use href="#${name}"/></svg>`);
  return sharp(Buffer.from(picture)).png().toBuffer();
}
