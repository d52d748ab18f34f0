/** The API's sentences about a file, by how they begin, in words for people. Rare ones stay as they are. */
import { texts } from "../language/texts.ts";

const reasons: Readonly<Record<string, string>> = texts("tables/reasons");

export const translated = (text: string): string =>
  Object.entries(reasons).find(([start]) => text.startsWith(start))?.[1] ?? text;
