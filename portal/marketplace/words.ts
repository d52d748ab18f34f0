/** Words that several parts of the marketplace need. */
import { texts } from "../language/texts.ts";

export const terms = texts("marketplace/terms");
export const categories = texts("marketplace/categories");

export type Category = keyof typeof categories;
