import { StartError } from "../terminal/say.ts";

/**
 * Rejects running as root. Root is a security risk, and would create files that the service's own user can't open.
 * @throws StartError if the current user is root
 */
export function refuseRoot(): void {
  if (process.getuid?.() === 0)
    throw new StartError(
      "Production's files and private servers must not belong to root",
      "run this as the service's own user: sudo -iu residents (docs/operators/deployment.md shows how to make it)",
    );
}
