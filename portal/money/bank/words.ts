import { texts } from "../../language/texts.ts";

export const t = texts("money/bank");
export const differences = texts("money/bank/differences");
export const statuses = texts("money/bank/statuses");
export const holdReasons = texts("money/bank/holds");
export const reasons = texts("money/bank/reasons");
export const recordedKinds = texts("money/bank/recordedKinds");
export const columns = texts("money/bank/columns");
export const explain = texts("money/bank/explain");
