import { texts } from "../language/texts.ts";

export const t = texts("incidents");
export const explain = texts("incidents/explain");
