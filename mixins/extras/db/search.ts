/** The parameters that moleculer-db passes to an adapter's `find` and `count`. */
import type { Document } from "mongodb";

export interface Search {
  query?: Document;
  search?: string;
  searchFields?: string | string[];
  sort?: string | string[];
  offset?: number | string;
  limit?: number | string | null;
}
