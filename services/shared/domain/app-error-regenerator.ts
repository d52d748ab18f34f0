/**
 * Preserves the status, code and data of an AppError when Moleculer sends it to another node. The error's class is not
 * preserved, so code must check `status` and `code` instead of using `instanceof`.
 */
import { Errors } from "moleculer";
import { AppError, type ErrorData, getField } from "#backbone/basics";
import { isInfrastructureFailure } from "#backbone/support";

/** An error in serialised form, which has the fields of a Moleculer error and, for an AppError, its HTTP status. */
type PlainError = ReturnType<Errors.Regenerator["extractPlainError"]>;

/**
 * Returns whether the value is an AppError. It checks the fields instead of the class, so it also recognises errors
 * from another node or from another copy of the module.
 */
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

/** An AppError that was thrown on another node or in a worker thread, and was rebuilt from its serialised fields. */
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
    const plainError = super.extractPlainError(error);
    if (isAppError(error)) return Object.assign(plainError, { status: error.status });
    // A database outage is sent as a 503 error, because the receiving node could not recognise the MongoDB driver's
    // error without its class.
    if (!isMoleculerError(error) && isInfrastructureFailure(error)) {
      const message = "The database is currently unavailable.";
      return Object.assign(plainError, {
        name: "UnavailableError",
        status: 503,
        code: "UNAVAILABLE",
        message,
        data: {},
      });
    }
    return plainError;
  }

  override restoreCustomError(plainError: object): Error {
    // Returning undefined makes Moleculer restore the error in its default way. Its types don't allow undefined, hence
    // the cast.
    if (!isAppError(plainError)) return undefined as never;
    const { name, message, status, code, data } = plainError;
    return new RemoteAppError(name, message, status, code, data ?? {});
  }
}

const isMoleculerError = (error: unknown): boolean =>
  error instanceof Errors.MoleculerError;
