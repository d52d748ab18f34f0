import { texts } from "../language/texts.ts";

export const t = texts("search");
export const kinds = texts("search/kinds");
