import { texts } from "../language/texts.ts";

/** Translations that many views share. */
export const common = texts("ui/common");
export const editing = texts("ui/editing");
export const numbers = texts("ui/numbers");

/** The translated messages for API errors, by error code or by HTTP status. */
export const errorMessages: Readonly<Record<string, string>> = texts("ui/refusals");
