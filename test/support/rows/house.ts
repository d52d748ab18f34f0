/** Rows of the authorization matrix: deputies of managers, and the time zone of a building. */
import type { MatrixFixture } from "#harness/matrix";
import { building, idOf, MANAGER, type Outcomes, type Row } from "./row.ts";

const NEXT_WEEK = new Date(Date.now() + 7 * 24 * 3_600_000).toISOString();
const SEES: Outcomes = { ok: ["managerA", "admin"], others: 404 };

const named = async ({ another, buildingId }: MatrixFixture) => ({
  userId: (await another("staffA")).id,
  buildingIds: [buildingId],
  to: NEXT_WEEK,
});
const deputy = async (house: MatrixFixture): Promise<{ id: string }> =>
  (await house.as("managerA").post("/deputies", await named(house))).body;

export const houseRows: Record<string, Row> = {
  "iam.nameDeputy": { gets: MANAGER, asks: named },
  "iam.listDeputies": { gets: { others: "ok" } },
  "iam.getDeputy": { gets: SEES, asks: idOf(deputy) },
  "iam.updateDeputy": {
    gets: MANAGER,
    asks: idOf(deputy, () => ({ to: NEXT_WEEK })),
  },
  "iam.endDeputy": { gets: SEES, asks: idOf(deputy) },
  "residency.previewTimeZone": {
    gets: MANAGER,
    asks: (house) => ({ ...building(house), timeZone: "Europe/Kyiv" }),
  },
  // The time zone does not change, so nothing has to be confirmed.
  "residency.changeTimeZone": {
    gets: MANAGER,
    asks: (house) => ({ ...building(house), timeZone: "Europe/Berlin" }),
  },
};
