/** Tab completion for the REPL. It completes verbs, options, and ids that currently exist in the cluster. */
import type { Ask, Completable } from "./command.ts";

/**
 * The result that Node's readline expects from a completer: the possible completions of the last word, and that word
 * itself.
 */
export type Completion = [hits: string[], word: string];

/** Returns the completions for a partly typed line, or undefined if the line doesn't begin with one of `commands`. */
export async function complete(
  line: string,
  commands: readonly Completable[],
  ask: Ask,
): Promise<Completion | undefined> {
  const [name, ...words] = line.trimStart().split(/\s+/);
  const command =
    words.length > 0 ? commands.find((entry) => entry.name === name) : undefined;
  if (!command) return undefined;
  const word = words.at(-1) as string;
  const candidates = word.startsWith("-")
    ? command.options
    : ((await command.words?.(words.slice(0, -1), ask)) ?? []);
  return [candidates.filter((candidate) => candidate.startsWith(word)), word];
}
