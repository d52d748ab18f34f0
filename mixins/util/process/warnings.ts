/** For slips that can't be refused, because a correct program may look the same. */

/** Messages can contain what callers send, so the memory of them has a limit. */
const MAX_WARNINGS = 100;
const warned = new Set<string>();

export function warnOnce(code: `BACKBONE_${string}`, message: string): void {
  if (warned.has(message) || warned.size >= MAX_WARNINGS) return;
  warned.add(message);
  process.emitWarning(message, { code });
}

export function warnOfUnknownOptions(
  about: string,
  options: object,
  known: readonly string[],
): void {
  for (const name of Object.keys(options))
    if (!known.includes(name))
      warnOnce(
        "BACKBONE_UNKNOWN_OPTION",
        `${about} has ${name}, which is no option and has no effect; there are ${known.join(", ")}.`,
      );
}
