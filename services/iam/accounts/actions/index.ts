export * from "./email-change.ts";
export * from "./export-me.ts";
export * from "./me.ts";
export * from "./register.ts";
export * from "./verify-email.ts";
