import { texts } from "../../language/texts.ts";

export const t = texts("marketplace/providers");
export const nextSteps = texts("marketplace/providers/nextSteps");

/** The labels for a provider's overall status, and for their admission status in one building. */
export const statuses = texts("marketplace/providers/statuses");
export const kinds = texts("marketplace/providers/kinds");
