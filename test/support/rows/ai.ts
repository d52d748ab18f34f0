/** Rows of the authorization matrix: AI. */

import { newId } from "#backbone/basics";
import { type Row, SELF } from "./row.ts";

export const aiRows: Record<string, Row> = {
  "ai.listResults": {
    gets: SELF,
    asks: () => ({ subjectType: "ticket", subjectId: newId() }),
  },
  "ai.createSummary": {
    gets: { ok: ["residentA", "staffA", "managerA", "admin"], others: 404 },
    asks: async ({ as, unitId }) => {
      const description = "The stairs are dirty, and nobody has cleaned them for weeks. "
        .repeat(10)
        .trim();
      const sent = { unitId, category: "cleaning", title: "Stairs", description };
      return {
        type: "ticket",
        id: (await as("residentA").post("/tickets", sent)).body.id,
      };
    },
  },
  "ai.ask": {
    gets: { ok: ["residentA", "staffA", "managerA", "admin"], others: 404 },
    asks: ({ buildingId }) => ({ buildingId, question: "Where is it?" }),
  },
  "ai.proposeRequest": {
    gets: SELF,
    asks: () => ({ text: "Six windows are to be cleaned." }),
  },
};
