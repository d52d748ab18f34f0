import { texts } from "../language/texts.ts";

export const t = texts("start");
export const toDo = texts("start/toDo");
export const kinds = texts("start/kinds");
