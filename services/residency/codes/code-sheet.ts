/**
 * Draws the PDF with the codes that let residents join their units. Each unit gets its own page, to put into its letter
 * box. The page of a personal code is addressed to its person.
 */

import { drawPdf, type Pdf } from "#shared/documents/pdf";
import { drawQr } from "#shared/documents/qr";
import { normalizeTypedCode } from "#shared/formats/typed-code";
import type { Language } from "#shared/languages";
import { messages } from "#shared/messages";
import { getDateFormat } from "#shared/text/date-format";

export interface SheetPage {
  unitName: string;
  /** The person to whom a personal code is addressed. */
  name?: string;
  code: string;
  expiresAt: Date;
}
export interface Sheet {
  buildingName: string;
  address: string;
  timeZone: string;
  language: Language;
  /** The app's base URL, with which the printed links begin. */
  home: string;
  pages: readonly SheetPage[];
}

const QR_SIZE = 200;

/** Splits a code into groups of five characters, such as `7KQ2M-X9RTD`, so that it is easier to type. */
const formatCode = (code: string): string =>
  normalizeTypedCode(code).replace(/(.{5})(?=.)/g, "$1-");
/**
 * Builds the link for the QR code. The code is in the URL's fragment, which browsers don't send, so no server logs it.
 */
export const buildJoinLink = (appUrl: string, code: string): string =>
  `${appUrl}/join#code=${encodeURIComponent(code)}`;

export const drawSheet = (sheet: Sheet): Promise<Buffer> =>
  drawPdf(
    {
      title: `${sheet.buildingName}: ${messages(sheet.language).codeSheet.title}`,
      language: sheet.language,
    },
    (pdf) => {
      for (const page of sheet.pages) drawPage(pdf, sheet, page);
    },
  );

function drawPage(
  pdf: Pdf,
  sheet: Sheet,
  { unitName, name, code, expiresAt }: SheetPage,
): void {
  const texts = messages(sheet.language).codeSheet;
  const expiry = getDateFormat(sheet.language, "longDay", sheet.timeZone).format(
    expiresAt,
  );
  pdf.addPage();
  pdf
    .font("regular")
    .fontSize(11)
    .text(sheet.buildingName)
    .text(sheet.address)
    .moveDown(2);
  pdf.font("bold").fontSize(22);
  if (name)
    pdf
      .text(name)
      .fontSize(13)
      .text(texts.personal({ unit: unitName }));
  else pdf.text(unitName);
  pdf.moveDown(0.5);
  pdf.font("regular").fontSize(13).text(texts.intro).moveDown(1.5);
  const { x, y } = pdf;
  drawQr(pdf, buildJoinLink(sheet.home, code), x, y, QR_SIZE);
  pdf.x = x;
  pdf.y = y + QR_SIZE + 24;
  pdf
    .fontSize(11)
    .text(texts.orType({ address: `${sheet.home}/join` }))
    .moveDown(0.5);
  pdf
    .font("bold")
    .fontSize(26)
    .text(formatCode(code), { characterSpacing: 2 })
    .moveDown(1);
  pdf
    .font("regular")
    .fontSize(11)
    .text(texts.until({ day: expiry }))
    .moveDown(0.5);
  pdf.text(name ? texts.keepPersonal : texts.keep);
}
