import { texts } from "../language/texts.ts";

export const t = texts("moderation");
export const explain = texts("moderation/explain");
