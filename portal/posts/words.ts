import { texts } from "../language/texts.ts";

export const t = texts("posts");
export const reasons = texts("posts/reasons");

/** For posts, comments and messages. */
export const explain = texts("posts/explain");
