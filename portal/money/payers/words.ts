import { texts } from "../../language/texts.ts";

export const t = texts("money/payers");
export const shown = texts("money/payers/shown");
export const sides = texts("money/payers/sides");
