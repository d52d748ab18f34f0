export * from "./get-preferences.ts";
export * from "./push-subscriptions.ts";
export * from "./put-preferences.ts";
export * from "./unsubscribe.ts";
