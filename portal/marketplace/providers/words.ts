import { texts } from "../../language/texts.ts";

export const t = texts("marketplace/providers");
export const nextSteps = texts("marketplace/providers/nextSteps");

/** A provider's status, and their standing in one building. */
export const statuses = texts("marketplace/providers/statuses");
export const kinds = texts("marketplace/providers/kinds");
