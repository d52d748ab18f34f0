export * from "./delete-me.ts";
export * from "./email-change.ts";
export * from "./export-me.ts";
export * from "./get-me.ts";
export * from "./register.ts";
export * from "./update-me.ts";
export * from "./verification-token.ts";
export * from "./verify-email.ts";
