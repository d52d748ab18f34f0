/** An error response of the API. The status is 0 if no response arrived at all. */
export class ApiError extends Error {
  readonly status: number;
  readonly code: string;
  /** The fields of the request that failed validation. */
  readonly errors: readonly { path: string; message: string }[];
  /** The whole body of the error response. */
  readonly problem: Readonly<Record<string, unknown>>;
  /** Whether the request, or one of its automatic retries, may have been executed in spite of this error. */
  mayHaveArrived: boolean;

  constructor(status: number, body?: unknown) {
    const problem = Object(body) as Partial<ApiError> & { detail?: string };
    super(problem.detail ?? "");
    this.status = status;
    this.code = problem.code ?? "";
    this.errors = problem.errors ?? [];
    this.problem = problem;
    this.mayHaveArrived =
      isUnanswered(this) || (status >= 500 && this.code !== "OVERLOADED");
  }
}

/**
 * Stops a submission for one of these reasons: it has `arrived`, but its response can't be repeated. It was `edited`
 * after it had arrived. Or its keys have `expired`.
 */
export class SubmissionError extends Error {
  readonly reason: "arrived" | "edited" | "expired";

  constructor(reason: SubmissionError["reason"]) {
    super(reason);
    this.reason = reason;
  }
}

/** Returns whether the error says nothing but that the outcome is unknown. A proxy's error has no code. */
export const isUnanswered = (error: unknown): boolean =>
  error instanceof ApiError &&
  (error.status === 0 ||
    (error.status >= 500 && !error.code) ||
    ["COMMIT_UNKNOWN", "IDEMPOTENCY_KEY_IN_USE"].includes(error.code));

/** Stands for a request that has reached its time limit. It is not retried automatically. */
export const TIMED_OUT = "TIMED_OUT";

/** Returns whether the error is temporary, so that the same request may succeed later. */
export const isTransientError = (error: unknown): boolean =>
  error instanceof ApiError &&
  (error.status === 0 || error.status >= 502 || error.code === "IDEMPOTENCY_KEY_IN_USE");
