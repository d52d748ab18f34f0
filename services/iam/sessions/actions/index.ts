export * from "./authenticate.ts";
export * from "./jwks.ts";
export * from "./login.ts";
export * from "./logout.ts";
export * from "./logout-all.ts";
export * from "./refresh.ts";
export * from "./rotate-keys.ts";
export * from "./sessions.ts";
