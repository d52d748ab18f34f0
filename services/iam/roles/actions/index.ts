export * from "./administrators.ts";
export * from "./grant-role.ts";
export * from "./has-role.ts";
export * from "./preview-leaving.ts";
export * from "./revoke-role.ts";
export * from "./staff.ts";
