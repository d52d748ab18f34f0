/**
 * Reported changes that no program can notice, such as a pattern that accepts more: the line as the test prints it,
 * and why it is harmless.
 */
export const HARMLESS: Readonly<Record<string, string>> = {};
