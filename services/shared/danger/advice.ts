/** What to call a danger, and what to do about it now. Each advice fits into a text message. */
import { messages } from "../messages.ts";
import type { Danger } from "./kinds.ts";

export interface Advice {
  name: string;
  now: string;
}

/** @param locale English for other languages */
export const adviceOn = (danger: Danger, locale = "en"): Advice =>
  messages(locale)[`danger/${danger}`];
