/**
 * Runs `work` while no other caller, in any process, holds `file`. The lock of a dead process is taken over.
 * @param onWait called once with the holder's pid if it has to wait
 */
export function withLock<T>(
  file: string,
  work: () => T | Promise<T>,
  onWait?: (holder: string) => void,
): Promise<T>;

export function identifyProcess(pid: number): string;
