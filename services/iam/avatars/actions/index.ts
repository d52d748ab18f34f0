export * from "./avatars.ts";
