import { implement } from "#shared/domain/implement";
import { buildings, contacts } from "../../repository.ts";

export const listedNames = implement(
  "residency.listedNames",
  async ({ params: { buildingId }, store: { db } }) => {
    const [building, names] = await Promise.all([
      buildings(db).findOne({ _id: buildingId }),
      contacts(db).distinct("name", { buildingId }),
    ]);
    return {
      address: building?.address ?? "",
      names: names.flatMap((name) => name ?? []),
    };
  },
);
