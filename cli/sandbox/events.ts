/** An event that the sandbox sends as a webhook. */

export interface SandboxEvent {
  id: string;
  type: string;
  createdAt: string;
  /** The ids of the affected payment or account. The receiver must fetch their current state from the API. */
  data: { payment?: string; reference?: string; account?: string | undefined };
}

export interface SandboxContext {
  clock: () => Date;
  emit(type: string, data: SandboxEvent["data"]): SandboxEvent;
}

/** Thrown if the state of a payment or account doesn't allow the request. The response then has status 409. */
export class RefusedError extends Error {}
