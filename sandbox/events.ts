/** What the parts of the sandbox's data share. */

export interface SandboxEvent {
  id: string;
  type: string;
  createdAt: string;
  /** Contains only ids, so the receiver must ask for the state. */
  data: { payment?: string; reference?: string; account?: string | undefined };
}

export interface Office {
  clock: () => Date;
  tell(type: string, data: SandboxEvent["data"]): SandboxEvent;
}

/** The state does not permit it. */
export class RefusedError extends Error {}
