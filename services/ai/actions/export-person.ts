import { implement } from "#shared/domain/implement";
import { viewResult } from "../model.ts";
import { results } from "../repository.ts";

export const exportPerson = implement(
  "ai.exportPerson",
  async ({ params: { userId }, store: { db } }) => {
    // A ticket's summary may quote others after the author has lost access. The export of tickets has the readable ones.
    const ownResults = await results(db)
      .find({ authorId: userId, $nor: [{ "subject.type": "ticket", task: "summary" }] })
      .sort({ _id: 1 })
      .toArray();
    return { results: ownResults.map(viewResult) };
  },
);
