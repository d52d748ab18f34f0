/**
 * Draws the head of a printed letter so that the address shows in a window envelope. The layout is DIN 5008 form B,
 * which fits the envelope sizes DL and C6/5.
 */
import { messages } from "../messages.ts";
import type { Pdf } from "./pdf.ts";

const MM = 72 / 25.4;
const LEFT = 25 * MM;
const WIDTH = 80 * MM;
const [SENDER_TOP, ADDRESS_TOP, BOTTOM] = [58 * MM, 63 * MM, 89 * MM];
const FOLD_MARKS = [105 * MM, 210 * MM];
/** The distance from the top of the page to the letter's text, in points. */
const BODY_TOP = 96 * MM;

export interface Sender {
  name: string;
  address: string;
}

/**
 * Splits a postal address into lines. An address without line breaks is split at its commas.
 * @param buildingAddress the building's own address. If `address` is the building's address followed by a flat's name,
 * the flat is moved to the first line, so that the town stays in the last line.
 */
export function splitAddress(
  address: string,
  buildingAddress?: string,
  language = "en",
): string[] {
  if (address.includes("\n")) return address.split("\n");
  if (buildingAddress && address.startsWith(`${buildingAddress}, `)) {
    const name = address.slice(buildingAddress.length + 2);
    // A bare number such as "3" would be unclear on a line of its own, so it gets the word for "flat" in front.
    const flat = /^\d+\p{L}?$/u.test(name)
      ? messages(language).invoice.flat({ name })
      : name;
    return [flat, ...splitAddress(buildingAddress)];
  }
  const lines: string[] = [];
  for (const part of address.split(",").map((rawPart) => rawPart.trim())) {
    // A house number after a comma stays on its street's line, as in the Ukrainian address "вул. Шевченка, 12".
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

/**
 * Draws the sender, the recipient's address (`lines`) and the fold marks. It then moves the cursor to where the
 * letter's text begins.
 */
export function drawAddressWindow(
  pdf: Pdf,
  senderDetails: Sender,
  lines: readonly string[],
): void {
  const left = pdf.x;
  pdf.save().lineWidth(0.3).strokeColor("#888888");
  for (const y of FOLD_MARKS)
    pdf
      .moveTo(5 * MM, y)
      .lineTo(9 * MM, y)
      .stroke();
  pdf.restore().font("regular").fillColor("black");
  const sender = [senderDetails.name, ...splitAddress(senderDetails.address)].join(" · ");
  drawTextToFit(pdf, sender, {
    top: SENDER_TOP - 2 * MM,
    bottom: ADDRESS_TOP - MM,
    size: 6.5,
  });
  drawTextToFit(pdf, lines.join("\n"), { top: ADDRESS_TOP, bottom: BOTTOM, size: 10 });
  pdf.x = left;
  pdf.y = Math.max(pdf.y, BODY_TOP);
}

/** Draws text into a box, and reduces the font size (down to 4 points) until the text fits. */
function drawTextToFit(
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
