import { implement } from "#shared/domain/implement";
import { importList } from "../import-list.ts";

export const importHouse = implement("residency.importHouse", (context) => {
  const { rows, ...options } = context.params;
  return importList(
    context,
    { ...options, field: "rows", rows },
    { addsUnits: true, required: ["unit"] },
    (result) => result,
  );
});
