export * from "./appearance.ts";
export * from "./show-previews.ts";
