import { texts } from "../../language/texts.ts";

export const t = texts("marketplace/jobs");
export const hints = texts("marketplace/jobs/hints");
export const grades = texts("marketplace/jobs/grades");
export const statuses = texts("marketplace/jobs/statuses");
