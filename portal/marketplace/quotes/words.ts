import { texts } from "../../language/texts.ts";

export const t = texts("marketplace/quotes");
export const statuses = texts("marketplace/quotes/statuses");
