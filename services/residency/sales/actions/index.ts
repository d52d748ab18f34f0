export * from "./sale-questions.ts";
