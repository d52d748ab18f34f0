export * from "./pictures.ts";
