import { implement } from "#shared/domain/implement";
import { localProvider } from "../local/provider.ts";
import { propose } from "../local/request.ts";
import { isSure } from "../model.ts";

/** Uses the built-in rules, because the user is waiting while typing. Nothing is stored. */
export const proposeRequest = implement("ai.proposeRequest", async ({ params }) => {
  const { category, ...rest } = propose(params.text);
  const { provider, model } = localProvider;
  return { category, ...rest, sure: isSure(rest), provider, model };
});
