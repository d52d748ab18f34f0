import { implement } from "#shared/domain/implement";
import { importList } from "../import-list.ts";

export const importHouse = implement("residency.importHouse", (context) => {
  const { rows, ...sent } = context.params;
  return importList(
    context,
    { ...sent, field: "rows", rows },
    { addsUnits: true, required: ["unit"] },
    (answer) => answer,
  );
});
