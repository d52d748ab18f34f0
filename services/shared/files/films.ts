/** Coordinates in videos: +52.5200+013.4050/ (ISO 6709). */
const PLACE = /[+-]\d{2}\.\d{3,8}[+-]\d{3}\.\d{3,8}(?:[+-]\d{1,6}(?:\.\d{1,6})?)?\//g;

/** Videos contain the location as text. Its digits are replaced by zeros. */
export function withoutPlaces(content: Buffer): Buffer {
  const clean = Buffer.from(content);
  for (const { 0: place, index } of content.toString("latin1").matchAll(PLACE))
    clean.write(place.replace(/\d/g, "0"), index, "latin1");
  return clean;
}
