import { texts } from "../language/texts.ts";

export const t = texts("people");
export const relations = texts("people/relations");
export const roles: Readonly<Record<string, string>> = texts("people/roles");
export const statuses = texts("people/statuses");

/** What a status means for the person. */
export const next: Readonly<Record<string, string>> = texts("people/next");
