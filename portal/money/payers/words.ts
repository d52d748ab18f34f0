import { texts } from "../../language/texts.ts";

export const t = texts("money/payers");
export const filterLabels = texts("money/payers/shown");
export const balanceSides = texts("money/payers/sides");
