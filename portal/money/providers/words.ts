import { texts } from "../../language/texts.ts";

export const t = texts("money/providers");
export const statuses = texts("money/providers/statuses");
export const payoutMethods = texts("money/providers/ways");
export const explain = texts("money/providers/explain");
