/**
 * Restores our errors completely after they pass the transporter, with status, code and data. The class is not
 * preserved, so code must check `status` and `code`.
 */
import { Errors } from "moleculer";
import { AppError, type ErrorData, getField } from "#backbone/basics";
import { isInfrastructureFailure } from "#backbone/support";

/** The serialised form: a Moleculer error's fields, and our status. */
type PlainError = ReturnType<Errors.Regenerator["extractPlainError"]>;

/** True for an AppError from any node or copy of the module. */
export function isAppError(error: unknown): error is AppError {
  const [status, code] = [getField(error, "status"), getField(error, "code")];
  return (
    typeof status === "number" &&
    status >= 400 &&
    status < 600 &&
    typeof code === "string" &&
    code !== ""
  );
}

/** An AppError from another node or thread. */
export class RemoteAppError extends AppError {
  readonly code: string;
  readonly status: number;
  constructor(
    name: string,
    message: string,
    status: number,
    code: string,
    data: ErrorData,
  ) {
    super(message, data);
    this.name = name;
    this.status = status;
    this.code = code;
  }
}

export class AppErrorRegenerator extends Errors.Regenerator {
  override extractPlainError(error: object): PlainError {
    const plain = super.extractPlainError(error);
    if (isAppError(error)) return Object.assign(plain, { status: error.status });
    // The driver's error classes get lost in transit, so their meaning is translated here.
    if (!isMoleculerError(error) && isInfrastructureFailure(error)) {
      const message = "The database is currently unavailable.";
      return Object.assign(plain, {
        name: "UnavailableError",
        status: 503,
        code: "UNAVAILABLE",
        message,
        data: {},
      });
    }
    return plain;
  }

  override restoreCustomError(plain: object): Error {
    // Returning undefined makes Moleculer use its own method, although its types do not say so.
    if (!isAppError(plain)) return undefined as never;
    const { name, message, status, code, data } = plain;
    return new RemoteAppError(name, message, status, code, data ?? {});
  }
}

const isMoleculerError = (error: unknown): boolean =>
  error instanceof Errors.MoleculerError;
