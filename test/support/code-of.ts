/** @returns the code of the error that `make` throws, or "" if it throws none */
export function codeOf(make: () => unknown): string {
  try {
    make();
    return "";
  } catch (error) {
    return (error as { code: string }).code;
  }
}
