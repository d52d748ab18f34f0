import { texts } from "../language/texts.ts";

export const tabs = texts("money/tabs");

/** In the order of the month. */
export const steps = texts("money/steps");
export const t = texts("money");
