/** Rows of the authorization matrix: search. */

import { ADMIN, building, MANAGER, type Row, SELF } from "./row.ts";

export const searchRows: Record<string, Row> = {
  "search.query": { gets: SELF, asks: () => ({ q: "tap" }) },
  "search.getSynonyms": { gets: MANAGER, asks: building },
  "search.putSynonyms": {
    gets: MANAGER,
    asks: (house) => ({ ...building(house), groups: [["dungeon", "cellar"]] }),
  },
  "search.rebuild": { gets: ADMIN },
  "search.showRebuild": { gets: ADMIN },
};
