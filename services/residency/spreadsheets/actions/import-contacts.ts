import { implement } from "#shared/domain/implement";
import { importList } from "../import-list.ts";

export const importContacts = implement("residency.importContacts", (context) => {
  const { contacts, ...options } = context.params;
  return importList(
    context,
    { ...options, field: "contacts", rows: contacts },
    { addsUnits: false, required: ["email", "unit"] },
    (result) => {
      const { added, changed, unchanged } = result.people;
      return { imported: added + changed + unchanged, ...result };
    },
  );
});
