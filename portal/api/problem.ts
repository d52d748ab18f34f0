/** A refusal of the API, or no answer at all (status 0). */
export class ApiError extends Error {
  readonly status: number;
  readonly code: string;
  /** Fields that were refused. */
  readonly errors: readonly { path: string; message: string }[];
  /** The whole answer. */
  readonly problem: Readonly<Record<string, unknown>>;

  constructor(status: number, answer?: unknown) {
    const problem = Object(answer) as Partial<ApiError> & { detail?: string };
    super(problem.detail ?? "");
    this.status = status;
    this.code = problem.code ?? "";
    this.errors = problem.errors ?? [];
    this.problem = problem;
  }
}

/** The same request may succeed later. */
export const isPassing = (error: unknown): boolean =>
  error instanceof ApiError &&
  (error.status === 0 || error.status >= 502 || error.code === "IDEMPOTENCY_KEY_IN_USE");
