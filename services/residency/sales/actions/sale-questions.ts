import { NotFoundError } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findManagedUnit, units } from "../../repository.ts";
import { findSaleQuestions } from "../questions.ts";

export const listSaleQuestions = implement(
  "residency.listSaleQuestions",
  async ({ params: { id }, actor, call, now, store: { db } }) => {
    if (!isManagerOf(actor, id)) throw new NotFoundError("The building");
    return { items: await findSaleQuestions({ db, call, now }, id) };
  },
);

export const dismissSaleQuestion = implement(
  "residency.dismissSaleQuestion",
  async ({ params: { id, questionId }, actor, call, now, store }) => {
    const { buildingId } = await findManagedUnit(store.db, id, actor);
    const questions = await findSaleQuestions({ db: store.db, call, now }, buildingId);
    if (
      !questions.some((question) => question.id === questionId && question.unitId === id)
    )
      throw new NotFoundError("The question");
    await store.inTransaction((tx) =>
      units(tx).updateOne({ _id: id }, { $addToSet: { dismissedQuestions: questionId } }),
    );
    return {};
  },
);
