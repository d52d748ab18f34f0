export * from "./authenticate.ts";
export * from "./confirm-session.ts";
export * from "./keys.ts";
export * from "./login.ts";
export * from "./logout.ts";
export * from "./refresh.ts";
export * from "./sessions.ts";
