import { texts } from "../../language/texts.ts";

export const t = texts("money/sheets");
export const columns = texts("money/sheets/columns");
