import { toReportedDanger } from "#shared/danger/kinds";
import { recogniseDangers } from "#shared/danger/recognise";
import { implement } from "#shared/domain/implement";
import { viewAdvice } from "../danger.ts";

export const checkDanger = implement("tickets.checkDanger", async ({ params, actor }) => {
  const [finding] = recogniseDangers(params.text);
  return { danger: finding ? viewAdvice(toReportedDanger(finding), actor.locale) : null };
});
