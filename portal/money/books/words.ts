import { texts } from "../../language/texts.ts";

export const t = texts("money/books");
export const explain = texts("money/books/explain");
