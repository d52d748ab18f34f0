const fold = (text: string): string =>
  text.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase().replaceAll("ß", "ss");

/** "muller" and "mueller" find "Müller", and "müller" finds "Mueller". */
const shorten = (folded: string): string => folded.replace(/([aou])e/g, "$1");

/** @returns whether a text has all words of the filter */
export function toMatcher(filter: string): (text: string) => boolean {
  const words = fold(filter).split(" ");
  return (text) => {
    const whole = fold(text);
    const short = shorten(whole);
    return words.every((word) => whole.includes(word) || short.includes(shorten(word)));
  };
}
