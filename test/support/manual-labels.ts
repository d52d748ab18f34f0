/** Compares the labels that a page of the manual names with the portal's texts. Pure. */
import { parse, TYPE } from "@formatjs/icu-messageformat-parser";

/** Lists a message's wordings, one for each combination of its plural and select cases, and leaves out its variables. */
function listWordings(elements): string[] {
  return elements.reduce(
    (beginnings, element) => {
      const endings = element.options
        ? Object.values(element.options).flatMap(({ value }) => listWordings(value))
        : [element.type === TYPE.literal ? element.value : ""];
      return beginnings.flatMap((beginning) =>
        endings.map((ending) => beginning + ending),
      );
    },
    [""],
  );
}

/** Unifies apostrophes, and drops what the removed variables leave behind: "Issue all ()" becomes "Issue all". */
const tidy = (text: string): string =>
  text
    .replaceAll("’", "'")
    .replaceAll("()", "")
    .replace(/\s+/g, " ")
    .replace(/[ :…]+$/, "")
    .trim();

const listMessages = (catalogue): string[] =>
  typeof catalogue === "string"
    ? [catalogue]
    : Object.values(catalogue).flatMap(listMessages);

/** @param catalogue the content of a file in `portal/locales` */
export const collectTexts = (catalogue): string[] =>
  listMessages(catalogue)
    .flatMap((message) => listWordings(parse(message, { ignoreTag: true })))
    .map(tidy);

/** A label is bold, and `**Money → Fees**` names two. Bold text that ends with a full stop, comma or colon is emphasis. */
export const findLabels = (page: string): string[] =>
  [...page.matchAll(/\*\*([^*]+)\*\*/g)]
    .filter(([, text]) => /\p{L}/u.test(text) && !/[.,:]$/.test(text))
    .flatMap(([, text]) => text.split("→"))
    .map(tidy);

/** A page may shorten a long text to its first four or more words. */
export function isOnScreen(texts: string[], label: string): boolean {
  const mayBeShortened = label.split(" ").length >= 4;
  return texts.some(
    (text) =>
      text === label ||
      (mayBeShortened && text.startsWith(label) && /[ :,]/.test(text[label.length])),
  );
}
