import { implement } from "#shared/domain/implement";
import { importList } from "../import-list.ts";

export const importContacts = implement("residency.importContacts", (context) => {
  const { contacts, ...sent } = context.params;
  return importList(
    context,
    { ...sent, field: "contacts", rows: contacts },
    { addsUnits: false, required: ["email", "unit"] },
    (answer) => {
      const { added, changed, unchanged } = answer.people;
      return { imported: added + changed + unchanged, ...answer };
    },
  );
});
