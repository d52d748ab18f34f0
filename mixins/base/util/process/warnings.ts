/**
 * Emits process warnings about probable mistakes in an application. They are not errors, because a correct application
 * could do the same.
 */

/**
 * The maximum number of different warnings. Each message is remembered so that it is emitted only once, and messages
 * can contain callers' input, so the set needs a limit.
 */
const MAX_WARNINGS = 100;
const emittedWarnings = new Set<string>();

export function warnOnce(code: `BACKBONE_${string}`, message: string): void {
  if (emittedWarnings.has(message) || emittedWarnings.size >= MAX_WARNINGS) return;
  emittedWarnings.add(message);
  process.emitWarning(message, { code });
}
