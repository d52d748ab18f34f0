const normalize = (text: string): string =>
  text.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase().replaceAll("ß", "ss");

/**
 * Turns "ae", "oe" and "ue" into "a", "o" and "u", so that "muller" and "mueller" find "Müller", and "müller" finds
 * "Mueller".
 */
const collapseUmlauts = (normalized: string): string =>
  normalized.replace(/([aou])e/g, "$1");

/** Returns a function that tests whether a text contains all words of the filter. Case and accents are ignored. */
export function toMatcher(filter: string): (text: string) => boolean {
  const words = normalize(filter).split(" ");
  return (text) => {
    const normalizedText = normalize(text);
    const collapsedText = collapseUmlauts(normalizedText);
    return words.every(
      (word) =>
        normalizedText.includes(word) || collapsedText.includes(collapseUmlauts(word)),
    );
  };
}
