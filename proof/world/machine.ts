/** A network namespace that stands for another machine. */
export interface Machine {
  readonly address: string;
  /** Begins a command that runs there. The command keeps its pid. */
  readonly enter: readonly [string, ...string[]];
}

export function commandOn(
  machine: Machine | undefined,
  file: string,
  args: readonly string[],
): { file: string; args: string[] } {
  if (!machine) return { file, args: [...args] };
  const [first, ...rest] = machine.enter;
  return { file: first, args: [...rest, file, ...args] };
}
