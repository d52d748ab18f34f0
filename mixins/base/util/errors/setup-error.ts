/**
 * A mistake in the configuration of the library or of a service, which usually prevents the node from starting. The
 * message says how to fix it.
 */
export class SetupError extends Error {
  constructor(reason: string, remedy: string) {
    super(`${reason}. Remedy: ${remedy}.`);
    this.name = "SetupError";
  }
}
