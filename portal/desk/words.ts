import { texts } from "../language/texts.ts";

export const t = texts("desk");
export const rejectionMessages = texts("desk/refusals");
