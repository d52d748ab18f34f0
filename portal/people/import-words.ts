import { texts } from "../language/texts.ts";

export const importing = texts("people/importing");
export const columns = texts("people/columns");
