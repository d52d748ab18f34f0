import { texts } from "../../language/texts.ts";

export const t = texts("money/payers/link");
