import { texts } from "../language/texts.ts";

export const tabs = texts("money/tabs");

/** The titles of a manager's monthly tasks, in the order in which they are done. */
export const steps = texts("money/steps");
export const t = texts("money");
