export * from "./preferences.ts";
export * from "./push-subscriptions.ts";
export * from "./unsubscribe.ts";
