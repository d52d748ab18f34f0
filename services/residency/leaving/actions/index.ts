export * from "./preview-leaving.ts";
export * from "./revoked-at.ts";
