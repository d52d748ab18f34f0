/** Checks the strength of passwords with zxcvbn, which also compares them with lists of leaked and common passwords. */

import { normalisePassword } from "#shared/formats/password";
import { inWorker } from "#shared/workers/pool";
import { WeakPasswordError } from "../errors.ts";
import type { scorePassword } from "./score.ts";

/**
 * The lowest accepted zxcvbn score, on a scale from 0 to 4. A password with a lower score can be found in fewer than a
 * million guesses.
 */
const MIN_SCORE = 2;

const scoreInWorker = inWorker<typeof scorePassword>(
  new URL("./score.ts", import.meta.url),
  "scorePassword",
);

const splitIntoWords = (userDetails: readonly string[]): string[] =>
  userDetails
    .flatMap((text) => [text, ...text.split(/[^\p{L}\p{N}]+/u)])
    .filter((word) => word.length > 2);

/**
 * Rejects a password that is easy to guess.
 * @param userDetails what an attacker knows about the user, such as the e-mail address and the name
 * @param field the name of the request's password field, which the error points to
 * @throws WeakPasswordError
 */
export async function checkPassword(
  password: string,
  userDetails: readonly string[],
  field = "password",
): Promise<void> {
  if (
    (await scoreInWorker(normalisePassword(password), splitIntoWords(userDetails))) >=
    MIN_SCORE
  )
    return;
  throw new WeakPasswordError(
    field,
    "it was leaked or consists of common words. Use four unrelated words.",
  );
}
