import { texts } from "../../language/texts.ts";

export const t = texts("marketplace/services");
export const statuses = texts("marketplace/services/statuses");
