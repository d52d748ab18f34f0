import { texts } from "../language/texts.ts";

export const t = texts("entrance");
export const demoRoles: Readonly<Record<string, string>> = texts("entrance/demoRoles");
export const explain: Readonly<Record<string, string>> = texts("entrance/explain");
