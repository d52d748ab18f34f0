import { texts } from "../../language/texts.ts";

export const t = texts("money/invoices");
export const filterLabels = texts("money/invoices/shown");
export const explain = texts("money/invoices/explain");
