/**
 * Runs `work` while holding the lock `file`, which excludes other callers in this and other processes. A lock whose
 * holder has died is taken over.
 * @param onWait called once with the holder's pid if the caller has to wait
 */
export function withLock<T>(
  file: string,
  work: () => T | Promise<T>,
  onWait?: (holder: string) => void,
): Promise<T>;

export function identifyProcess(pid: number): string;
