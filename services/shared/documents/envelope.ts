/** The head of a letter for an envelope with a window (DIN 5008, form B, which fits DL and C6/5). */
import { messages } from "../messages.ts";
import type { Pdf } from "./pdf.ts";

const MM = 72 / 25.4;
const LEFT = 25 * MM;
const WIDTH = 80 * MM;
const [SENDER_TOP, ADDRESS_TOP, BOTTOM] = [58 * MM, 63 * MM, 89 * MM];
const FOLDS = [105 * MM, 210 * MM];
/** Where the text of the letter begins, in points. */
const BODY_TOP = 96 * MM;

export interface Addressed {
  name: string;
  address: string;
}

/**
 * An address that was typed in one line is divided at its commas.
 * @param house the building's address. A flat that follows it goes above the street, because the town comes last
 */
export function splitAddress(address: string, house?: string, language = "en"): string[] {
  if (address.includes("\n")) return address.split("\n");
  if (house && address.startsWith(`${house}, `)) {
    const name = address.slice(house.length + 2);
    // A number by itself would say nothing.
    const flat = /^\d+\p{L}?$/u.test(name)
      ? messages(language).invoice.flat({ name })
      : name;
    return [flat, ...splitAddress(house)];
  }
  const lines: string[] = [];
  for (const part of address.split(",").map((one) => one.trim())) {
    // "вул. Шевченка, 12" is one street.
    if (
      lines.length > 0 &&
      /^\d{1,3}[\p{L}\d/-]{0,3}$/u.test(part) &&
      !/^\d{4}/.test(part)
    )
      lines.push(`${lines.pop()}, ${part}`);
    else if (part !== "") lines.push(part);
  }
  return lines;
}

export const toOneLine = (address: string): string => address.replaceAll("\n", ", ");

/** Draws the window and the marks for folding, and leaves the position at the beginning of the body. */
export function drawWindow(pdf: Pdf, from: Addressed, lines: readonly string[]): void {
  const left = pdf.x;
  pdf.save().lineWidth(0.3).strokeColor("#888888");
  for (const y of FOLDS)
    pdf
      .moveTo(5 * MM, y)
      .lineTo(9 * MM, y)
      .stroke();
  pdf.restore().font("regular").fillColor("black");
  const sender = [from.name, ...splitAddress(from.address)].join(" · ");
  drawFitted(pdf, sender, {
    top: SENDER_TOP - 2 * MM,
    bottom: ADDRESS_TOP - MM,
    size: 6.5,
  });
  drawFitted(pdf, lines.join("\n"), { top: ADDRESS_TOP, bottom: BOTTOM, size: 10 });
  pdf.x = left;
  pdf.y = Math.max(pdf.y, BODY_TOP);
}

/** A long text is set smaller, so that all of it is seen. */
function drawFitted(
  pdf: Pdf,
  text: string,
  box: { top: number; bottom: number; size: number },
): void {
  let { size } = box;
  while (
    size > 4 &&
    pdf.fontSize(size).heightOfString(text, { width: WIDTH }) > box.bottom - box.top
  )
    size -= 0.5;
  pdf.fontSize(size).text(text, LEFT, box.top, { width: WIDTH });
}
