/** A mistake in how the backbone or a service is set up. It ends the start. */
export class SetupError extends Error {
  constructor(reason: string, remedy: string) {
    super(`${reason}. Remedy: ${remedy}.`);
    this.name = "SetupError";
  }
}
