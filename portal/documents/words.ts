import { texts } from "../language/texts.ts";

export const t = texts("documents");
export const kinds = texts("documents/kinds");
export const audiences = texts("documents/audiences");
