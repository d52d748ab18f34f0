import { explain as ofEntrance } from "../entrance/words.ts";
import { texts } from "../language/texts.ts";

export const t = texts("settings");
export const topics = texts("settings/topics");
export const channels = texts("settings/channels");

export const explain: Readonly<Record<string, string>> = Object.setPrototypeOf(
  texts("settings/explain"),
  ofEntrance,
);
