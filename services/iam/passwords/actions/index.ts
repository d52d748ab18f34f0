export * from "./change-password.ts";
export * from "./forgot-password.ts";
export * from "./reset-password.ts";
export * from "./reset-token.ts";
