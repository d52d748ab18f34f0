import { texts } from "../../language/texts.ts";

export const t = texts("money/fees");
export const bases = texts("money/fees/bases");
export const intervals = texts("money/fees/intervals");
export const payers = texts("money/fees/payers");
export const automationModes = texts("money/fees/automatic");
export const columns = texts("money/fees/columns");
export const explain = texts("money/fees/explain");
