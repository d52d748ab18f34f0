/** The translated texts that several parts of the marketplace share. */
import { texts } from "../language/texts.ts";

export const terms = texts("marketplace/terms");
export const categories = texts("marketplace/categories");

export type Category = keyof typeof categories;
