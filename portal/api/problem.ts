/** An error response of the API. The status is 0 if no response arrived at all. */
export class ApiError extends Error {
  readonly status: number;
  readonly code: string;
  /** The fields of the request that failed validation. */
  readonly errors: readonly { path: string; message: string }[];
  /** The whole body of the error response. */
  readonly problem: Readonly<Record<string, unknown>>;

  constructor(status: number, body?: unknown) {
    const problem = Object(body) as Partial<ApiError> & { detail?: string };
    super(problem.detail ?? "");
    this.status = status;
    this.code = problem.code ?? "";
    this.errors = problem.errors ?? [];
    this.problem = problem;
  }
}

/** Returns whether the error is temporary, so that the same request may succeed later. */
export const isTransientError = (error: unknown): boolean =>
  error instanceof ApiError &&
  (error.status === 0 || error.status >= 502 || error.code === "IDEMPOTENCY_KEY_IN_USE");
