/** Tab completion for verbs, options, and ids that currently exist in the cluster. */
import type { Ask, Completable } from "./command.ts";

/** The format of Node's readline: possible completions of the last word, and that word. */
export type Completion = [hits: string[], word: string];

/** @returns undefined unless the line begins with one of our commands */
export async function complete(
  line: string,
  commands: readonly Completable[],
  ask: Ask,
): Promise<Completion | undefined> {
  const [name, ...words] = line.trimStart().split(/\s+/);
  const command =
    words.length > 0 ? commands.find((known) => known.name === name) : undefined;
  if (!command) return undefined;
  const word = words.at(-1) as string;
  const known = word.startsWith("-")
    ? command.options
    : ((await command.words?.(words.slice(0, -1), ask)) ?? []);
  return [known.filter((candidate) => candidate.startsWith(word)), word];
}
