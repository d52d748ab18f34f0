import { texts } from "../language/texts.ts";

export const explain = texts("marketplace/explain");
