/** QR codes in PDF documents. */
import { requirePackage } from "#shared/flow/lazy";
import type { Pdf } from "./pdf.ts";

/** Drawn as vector areas, so it is sharp at every size. Adjacent squares of a row are merged. @param size in points */
export function drawQr(
  pdf: Pdf,
  text: string,
  left: number,
  top: number,
  size: number,
): void {
  const QRCode = requirePackage<typeof import("qrcode")>("qrcode");
  const { modules } = QRCode.create(text, { errorCorrectionLevel: "M" });
  const unit = size / modules.size;
  for (let row = 0; row < modules.size; row++)
    for (let column = 0; column < modules.size; column++) {
      const from = column;
      while (column < modules.size && modules.get(row, column)) column++;
      if (column > from)
        pdf.rect(left + from * unit, top + row * unit, (column - from) * unit, unit);
    }
  pdf.fill("black");
}
