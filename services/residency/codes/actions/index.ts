export * from "./create-code.ts";
export * from "./create-code-sheet.ts";
export * from "./list-codes.ts";
export * from "./revoke-code.ts";
