import { texts } from "../language/texts.ts";

export const t = texts("tickets");
export const explain = texts("tickets/explain");
