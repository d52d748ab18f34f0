import { texts } from "../language/texts.ts";

export const t = texts("people");
export const relations = texts("people/relations");
export const roles: Readonly<Record<string, string>> = texts("people/roles");
export const statuses = texts("people/statuses");

/** For each status of a residency, a sentence that tells the resident what it means for them. */
export const statusHints: Readonly<Record<string, string>> = texts("people/next");
