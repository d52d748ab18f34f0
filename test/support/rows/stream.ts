/** Rows of the authorization matrix: the live stream. */

import { type Row, SELF } from "./row.ts";

export const streamRows: Record<string, Row> = {
  "stream.missed": { gets: SELF },
  "stream.start": { gets: SELF },
  "stream.unread": { gets: SELF },
};
