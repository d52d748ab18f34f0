/** Prints codes, one page per unit, for the letter boxes. */
import { DateTime } from "luxon";
import { drawPdf, type Pdf } from "#shared/documents/pdf";
import { drawQr } from "#shared/documents/qr";
import { typedCode } from "#shared/formats/typed-code";
import type { Language } from "#shared/languages";
import { messages } from "#shared/messages";

export interface SheetPage {
  unitName: string;
  code: string;
  expiresAt: Date;
}
export interface Sheet {
  buildingName: string;
  address: string;
  timeZone: string;
  language: Language;
  /** Beginning of the links. */
  home: string;
  pages: readonly SheetPage[];
}

const QR_SIZE = 200;

/** Split into groups for easier typing. */
const spaced = (code: string): string => typedCode(code).replace(/(.{5})(?=.)/g, "$1-");
/** The code is in the fragment, so no server logs it. */
export const linkOf = (home: string, code: string): string =>
  `${home}/join#code=${encodeURIComponent(code)}`;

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
  { unitName, code, expiresAt }: SheetPage,
): void {
  const words = messages(sheet.language).codeSheet;
  const until = DateTime.fromJSDate(expiresAt, { zone: sheet.timeZone }).setLocale(
    sheet.language,
  );
  pdf.addPage();
  pdf
    .font("regular")
    .fontSize(11)
    .text(sheet.buildingName)
    .text(sheet.address)
    .moveDown(2);
  pdf.font("bold").fontSize(22).text(unitName).moveDown(0.5);
  pdf.font("regular").fontSize(13).text(words.intro).moveDown(1.5);
  const { x, y } = pdf;
  drawQr(pdf, linkOf(sheet.home, code), x, y, QR_SIZE);
  pdf.x = x;
  pdf.y = y + QR_SIZE + 24;
  pdf
    .fontSize(11)
    .text(words.orType({ address: `${sheet.home}/join` }))
    .moveDown(0.5);
  pdf.font("bold").fontSize(26).text(spaced(code), { characterSpacing: 2 }).moveDown(1);
  pdf
    .font("regular")
    .fontSize(11)
    .text(words.until({ day: until.toLocaleString(DateTime.DATE_FULL) }))
    .moveDown(0.5);
  pdf.text(words.keep);
}
