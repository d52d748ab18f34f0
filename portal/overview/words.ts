import { texts } from "../language/texts.ts";

export const t = texts("overview");
export const ages = texts("overview/ages");
