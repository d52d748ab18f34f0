import { nameDanger } from "#shared/danger/kinds";
import { dangersIn } from "#shared/danger/recognise";
import { implement } from "#shared/domain/implement";
import { viewAdvice } from "../danger.ts";

export const checkDanger = implement("tickets.checkDanger", async ({ params, actor }) => {
  const [found] = dangersIn(params.text);
  return { danger: found ? viewAdvice(nameDanger(found), actor.locale) : null };
});
