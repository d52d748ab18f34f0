import { implement } from "#shared/domain/implement";
import { localProvider } from "../local/provider.ts";
import { propose } from "../local/request.ts";
import { isSure } from "../model.ts";

/**
 * Suggests a category for a user's request to a tradesperson, and lists the details that the request lacks. It uses
 * only the fast built-in rules, because it is called while the user is typing. Nothing is stored.
 */
export const proposeRequest = implement("ai.proposeRequest", async ({ params }) => {
  const { category, ...rest } = propose(params.text);
  const { provider, model } = localProvider;
  return { category, ...rest, sure: isSure(rest), provider, model };
});
