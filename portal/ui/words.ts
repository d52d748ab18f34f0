import { texts } from "../language/texts.ts";

/** Words that many views need. */
export const common = texts("ui/common");
export const editing = texts("ui/editing");
export const numbers = texts("ui/numbers");

/** By error code, otherwise by status. */
export const refusals: Readonly<Record<string, string>> = texts("ui/refusals");
