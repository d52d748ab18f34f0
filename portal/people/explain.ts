import { texts } from "../language/texts.ts";

export const explain: Readonly<Record<string, string>> = texts("people/explain");
