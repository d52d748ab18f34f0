/** Sends a signal to a process, or to its process group if `pid` is negative. Does nothing if the process has exited. */
export function sendSignal(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name);
  } catch {
    // The process has already exited.
  }
}
