import { implement } from "#shared/domain/implement";
import { viewResult } from "../model.ts";
import { results } from "../repository.ts";

export const exportPerson = implement(
  "ai.exportPerson",
  async ({ params: { userId }, store: { db } }) => {
    const found = await results(db).find({ authorId: userId }).sort({ _id: 1 }).toArray();
    return { results: found.map(viewResult) };
  },
);
