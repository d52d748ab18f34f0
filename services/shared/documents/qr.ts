/** Draws QR codes into PDF documents. */
import { encode } from "uqr";
import type { Pdf } from "./pdf.ts";

/**
 * Draws a QR code as vector rectangles, so that it is sharp at any size. Adjacent squares of a row are merged into one
 * rectangle.
 * @param size the width and height of the code, in points
 */
export function drawQr(
  pdf: Pdf,
  text: string,
  left: number,
  top: number,
  size: number,
): void {
  const modules = encode(text, { ecc: "M", border: 0 });
  const squareSize = size / modules.size;
  for (let row = 0; row < modules.size; row++)
    for (let column = 0; column < modules.size; column++) {
      const startColumn = column;
      while (modules.data[row]?.[column]) column++;
      if (column > startColumn)
        pdf.rect(
          left + startColumn * squareSize,
          top + row * squareSize,
          (column - startColumn) * squareSize,
          squareSize,
        );
    }
  pdf.fill("black");
}
