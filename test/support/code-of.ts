/** Returns the code of the error that `action` throws, or "" if it doesn't throw. */
export function codeOf(action: () => unknown): string {
  try {
    action();
    return "";
  } catch (error) {
    return (error as { code: string }).code;
  }
}
