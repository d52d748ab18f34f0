/** A Linux network namespace that simulates another machine. */
export interface Machine {
  readonly address: string;
  /**
   * The prefix that makes a command run inside the namespace. It starts no extra process, so the command keeps the pid.
   */
  readonly enter: readonly [string, ...string[]];
}

export function buildMachineCommand(
  machine: Machine | undefined,
  file: string,
  args: readonly string[],
): { file: string; args: string[] } {
  if (!machine) return { file, args: [...args] };
  const [program, ...prefixArgs] = machine.enter;
  return { file: program, args: [...prefixArgs, file, ...args] };
}
