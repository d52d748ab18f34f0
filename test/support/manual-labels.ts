/** Pure functions that compare the UI labels named on a page of the manual with the portal's texts. */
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

/**
 * Returns every text that the portal can show from a translation catalogue.
 * @param catalogue the content of a file in `portal/locales`
 */
export const collectTexts = (catalogue): string[] =>
  listMessages(catalogue)
    .flatMap((message) => listWordings(parse(message, { ignoreTag: true })))
    .map(tidy);

/**
 * Returns the UI labels on a page, which are written in bold. `**Money → Fees**` names two labels. Bold text that ends
 * with a full stop, comma or colon is skipped as emphasis.
 */
export const findLabels = (page: string): string[] =>
  [...page.matchAll(/\*\*([^*]+)\*\*/g)]
    .filter(([, text]) => /\p{L}/u.test(text) && !/[.,:]$/.test(text))
    .flatMap(([, text]) => text.split("→"))
    .map(tidy);

/**
 * Returns whether the label is one of the portal's texts. A label of four or more words may also be just the beginning
 * of a text.
 */
export function isOnScreen(texts: string[], label: string): boolean {
  const mayBeShortened = label.split(" ").length >= 4;
  return texts.some(
    (text) =>
      text === label ||
      (mayBeShortened && text.startsWith(label) && /[ :,]/.test(text[label.length])),
  );
}
