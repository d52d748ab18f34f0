/**
 * Stubs the actions of other services. It validates both the calls and the stubbed results against the contracts, so
 * that neither can drift from them.
 */
import type { Middleware } from "moleculer";
import { compileCheck } from "#backbone/contracts";
import { asMiddleware } from "#backbone/support";
import type {
  ActionDef,
  ActionName,
  Contract,
  ParamsOf,
  ResultOf,
} from "#shared/contract";
import { contracts } from "../../../services/contracts.ts";

/**
 * The stubs by action name. Each is a result, or a function that returns a result or throws the other service's error.
 */
export type Answers = {
  [K in ActionName]?:
    | ResultOf<K>
    | ((params: ParamsOf<K>) => ResultOf<K> | Promise<ResultOf<K>>);
};

type Call = (action: string, params: unknown, options: unknown) => Promise<unknown>;

const definitions = new Map(
  (contracts as readonly Contract[]).flatMap(({ service, actions }) =>
    Object.entries(actions).map(([name, def]) => [`${service}.${name}`, def] as const),
  ),
);

/**
 * Returns a middleware that responds to `service`'s calls to other services from `answers`.
 * @param mistakes collects missing stubs and contract violations, because a job or a fallback could swallow the thrown
 * error
 */
export function answerCalls(
  service: string,
  answers: Answers,
  mistakes: string[],
): Middleware {
  const fail = (mistake: string): never => {
    mistakes.push(mistake);
    throw new Error(mistake);
  };
  const check = (label: string, schema: ActionDef["result"], value: unknown): void => {
    const errors = compileCheck(schema)(value).map(
      ({ path, message }) => `${path} ${message}`,
    );
    if (errors.length > 0) fail(`${label} breaks its contract: ${errors.join("; ")}.`);
  };
  return asMiddleware({
    name: "Answers",
    call:
      (next: Call): Call =>
      async (action, params, options) => {
        if (action.startsWith(`${service}.`) || action.startsWith("$"))
          return next(action, params, options);
        const answer: unknown =
          answers[action as ActionName] ??
          fail(
            `${service} calls ${action}, which the test does not answer. Add it to \`answers\`.`,
          );
        const def = definitions.get(action);
        if (def) check(`The call of ${action}`, def.params, params);
        const result = typeof answer === "function" ? await answer(params) : answer;
        if (def) check(`The test's answer to ${action}`, def.result, result);
        return structuredClone(result);
      },
  });
}
