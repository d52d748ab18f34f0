/** Errors of the HTTP layer. */
import { errorsOf, forbidden, notFound, rateLimited, tooLarge } from "#backbone/basics";

export { MalformedBodyError } from "#shared/tables/errors";

/** The request line or a header is malformed. */
export const MalformedRequestError = errorsOf(400)(
  "MALFORMED_REQUEST",
  (message: string) => message,
);
export const RouteNotFoundError = notFound(
  "ROUTE_NOT_FOUND",
  "There is no resource at this path.",
);
/** The path exists, but not for this method. `data.allow` becomes the `Allow` header. */
export const MethodNotAllowedError = errorsOf(405)(
  "METHOD_NOT_ALLOWED",
  (method: string, allow: readonly string[]) =>
    `${method} is not supported here. Supported methods: ${allow.join(", ")}.`,
  (_method, allow) => ({ allow }),
);
export const BodyTooLargeError = tooLarge(
  "BODY_TOO_LARGE",
  (limit: number) => `The body is larger than ${limit} bytes.`,
);
/**
 * The request's body has a media type that the route does not accept.
 * @param otherTypes the media types that the route accepts in addition to JSON
 */
export const UnsupportedMediaTypeError = errorsOf(415)(
  "UNSUPPORTED_MEDIA_TYPE",
  (otherTypes: readonly string[] = []) =>
    `Unsupported media type. Send Content-Type: ${["application/json", ...otherTypes].join(", or ")}, in UTF-8 and not compressed.`,
);
/** The API key lacks the scope for this route. */
export const ScopeMissingError = forbidden(
  "SCOPE_MISSING",
  (scope: string | undefined) =>
    scope === undefined
      ? "No API key may do this. It requires a person's access token."
      : `The API key does not have the scope ${scope}. Create a key with it.`,
);
/** The user already has the maximum number of open event streams on this gateway. */
export const TooManyStreamsError = rateLimited(
  "TOO_MANY_STREAMS",
  (maxStreams: number) =>
    `You have ${maxStreams} open streams, which is the maximum. Close one in another tab or on another device.`,
  { retryAfter: 30 },
);
