/** Matches GPS coordinates as videos store them (ISO 6709), such as `+52.5200+013.4050/`. */
const COORDINATES =
  /[+-]\d{2}\.\d{3,8}[+-]\d{3}\.\d{3,8}(?:[+-]\d{1,6}(?:\.\d{1,6})?)?\//g;

/**
 * Returns a copy of a video without the location at which it was recorded. Videos store the coordinates as text, whose
 * digits are overwritten with zeros.
 */
export function removeVideoLocation(content: Buffer): Buffer {
  const cleanedContent = Buffer.from(content);
  for (const { 0: coordinates, index } of content
    .toString("latin1")
    .matchAll(COORDINATES))
    cleanedContent.write(coordinates.replace(/\d/g, "0"), index, "latin1");
  return cleanedContent;
}
