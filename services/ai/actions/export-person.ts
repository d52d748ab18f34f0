import { implement } from "#shared/domain/implement";
import { viewResult } from "../model.ts";
import { results } from "../repository.ts";

export const exportPerson = implement(
  "ai.exportPerson",
  async ({ params: { userId }, store: { db } }) => {
    const ownResults = await results(db)
      .find({ authorId: userId })
      .sort({ _id: 1 })
      .toArray();
    return { results: ownResults.map(viewResult) };
  },
);
