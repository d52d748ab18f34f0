import { SetupError } from "./setup-error.ts";

/** @throws SetupError if `options` has a key that is not known, such as a misspelt one */
export function rejectUnknownOptions(
  subject: string,
  options: object,
  knownOptions: readonly string[],
): void {
  for (const name of Object.keys(options))
    if (!knownOptions.includes(name))
      throw new SetupError(
        `${subject} has ${name}, which is no option`,
        `use only ${knownOptions.join(", ")}`,
      );
}
