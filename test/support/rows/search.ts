/** Rows of the authorization matrix: search. */

import { ADMIN, type Row, SELF } from "./row.ts";

export const searchRows: Record<string, Row> = {
  "search.query": { gets: SELF, asks: () => ({ q: "tap" }) },
  "search.rebuild": { gets: ADMIN },
  "search.showRebuild": { gets: ADMIN },
};
