/** Checks the strength of passwords with zxcvbn, including lists of leaked and common ones. */

import { normalisePassword } from "#shared/formats/password";
import { inWorker } from "#shared/workers/pool";
import { WeakPasswordError } from "../errors.ts";
import type { scoreOf } from "./score.ts";

/** From 0 to 4. Lower scores mean that fewer than a million guesses are sufficient. */
const MIN_SCORE = 2;

const score = inWorker<typeof scoreOf>(new URL("./score.ts", import.meta.url), "scoreOf");

const words = (about: readonly string[]): string[] =>
  about
    .flatMap((text) => [text, ...text.split(/[^\p{L}\p{N}]+/u)])
    .filter((word) => word.length > 2);

/**
 * @param about public data of the user: address, name
 * @param field of the body, for the error
 * @throws WeakPasswordError
 */
export async function checkPassword(
  password: string,
  about: readonly string[],
  field = "password",
): Promise<void> {
  if ((await score(normalisePassword(password), words(about))) >= MIN_SCORE) return;
  throw new WeakPasswordError(
    field,
    "it was leaked or consists of common words. Use four unrelated words.",
  );
}
