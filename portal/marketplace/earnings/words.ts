import { texts } from "../../language/texts.ts";

export const t = texts("marketplace/earnings");
export const statuses = texts("marketplace/earnings/statuses");
export const explain = texts("marketplace/earnings/explain");
