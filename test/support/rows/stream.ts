/** Rows of the authorization matrix: the live stream. */

import { MANAGER, type Row, SELF } from "./row.ts";

export const streamRows: Record<string, Row> = {
  "stream.findAnything": {
    gets: { ok: ["staffA", "managerA", "managerB", "admin"], others: 403 },
    asks: () => ({ q: "A1" }),
  },
  "stream.missed": { gets: SELF },
  "stream.overview": {
    gets: MANAGER,
    asks: ({ buildingId }) => ({ buildingIds: [buildingId] }),
  },
  "stream.start": { gets: SELF },
  "stream.unread": { gets: SELF },
};
