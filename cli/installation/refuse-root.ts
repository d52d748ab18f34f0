import { StartError } from "../terminal/say.ts";

/** Besides the risk, root would leave files that the service's user can't open. @throws StartError */
export function refuseRoot(): void {
  if (process.getuid?.() === 0)
    throw new StartError(
      "Production's files and private servers must not belong to root",
      "run this as the service's own user: sudo -iu residents (docs/operators/deployment.md shows how to make it)",
    );
}
