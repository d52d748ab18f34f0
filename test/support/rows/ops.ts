/** Rows of the authorization matrix: the operators' stream. */
import { ADMIN, type Row } from "./row.ts";

export const opsRows: Record<string, Row> = {
  "ops.overview": { gets: ADMIN },
};
