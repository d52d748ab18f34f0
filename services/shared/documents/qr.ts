/** Draws QR codes into PDF documents. */
import { requirePackage } from "#shared/flow/lazy";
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
  const QRCode = requirePackage<typeof import("qrcode")>("qrcode");
  const { modules } = QRCode.create(text, { errorCorrectionLevel: "M" });
  const squareSize = size / modules.size;
  for (let row = 0; row < modules.size; row++)
    for (let column = 0; column < modules.size; column++) {
      const startColumn = column;
      while (column < modules.size && modules.get(row, column)) column++;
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
