import { texts } from "../language/texts.ts";

export const t = texts("desk");
export const refusals = texts("desk/refusals");
