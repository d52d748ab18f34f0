import { texts } from "../../language/texts.ts";

export const t = texts("money/settings");
export const connectedHelp = texts("money/settings/connectedHelp");
export const explain = texts("money/settings/explain");
