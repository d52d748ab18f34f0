/**
 * Renders the demo's pictures, which are stored as symbols in one SVG file. They are converted to PNG, because the API
 * accepts no SVG uploads.
 */
import { readFile } from "node:fs/promises";
import sharp from "sharp";

/**
 * Returns one picture as a PNG.
 * @param name the id of a symbol in drawings.svg
 */
export async function renderPicture(name: string): Promise<Buffer> {
  const symbols = await readFile(new URL("./drawings.svg", import.meta.url), "utf8");
  const picture = symbols.replace("</svg>", `<use href="#${name}"/></svg>`);
  return sharp(Buffer.from(picture)).png().toBuffer();
}
