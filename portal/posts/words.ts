import { texts } from "../language/texts.ts";

export const t = texts("posts");
export const reasons = texts("posts/reasons");

/** The messages for API errors that concern posts, comments and messages. */
export const explain = texts("posts/explain");
