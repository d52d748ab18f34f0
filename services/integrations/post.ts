/**
 * Sends webhook requests to external servers. By default, private addresses are rejected when the connection is made,
 * after DNS resolution. So a host name can't lead to the internal network, even if its DNS record changes. Redirects
 * are not followed.
 */
import { request as requestHttp } from "node:http";
import { request as requestHttps } from "node:https";
import { useAgent } from "request-filtering-agent";
import { isTlsCode } from "#backbone/support";

const TIMEOUT_MS = 10_000;

export interface PostResult {
  /** The HTTP status of the response, or null if there was no response. */
  answer: number | null;
  /** If there was no response, a code for the reason, such as `NAME_NOT_FOUND`. Otherwise null. */
  fault: string | null;
}

export interface Message {
  headers: Readonly<Record<string, string>>;
  body: string;
}

/**
 * Posts a message to a URL, and returns the response's status or the reason why there was no response.
 * @param isPrivateAllowed whether the URL may have a private address, for tests and internal servers
 */
export function post(
  url: string,
  { headers, body }: Message,
  isPrivateAllowed: boolean,
): Promise<PostResult> {
  const request = url.startsWith("https:") ? requestHttps : requestHttp;
  return new Promise((resolve) => {
    const fail = (error: NodeJS.ErrnoException) =>
      resolve({ answer: null, fault: classifyError(error) });
    try {
      const outgoingRequest = request(url, {
        method: "POST",
        headers: { ...headers, "content-length": Buffer.byteLength(body) },
        agent: useAgent(url, {
          allowPrivateIPAddress: isPrivateAllowed,
          keepAlive: false,
        }),
        signal: AbortSignal.timeout(TIMEOUT_MS),
      });
      outgoingRequest.once("error", fail);
      outgoingRequest.once("response", (response) => {
        resolve({ answer: response.statusCode ?? 0, fault: null });
        // Only the status matters, so the connection is closed without reading the body.
        response.destroy();
      });
      outgoingRequest.end(body);
    } catch (error) {
      fail(error as Error);
    }
  });
}

/**
 * Returns the code that is recorded for a request without a response. The error for a blocked private address has no
 * `code`, so it is recognised by its message.
 */
function classifyError({ name, code, message }: NodeJS.ErrnoException): string {
  if (!code && /is not allowed/.test(message)) return "ADDRESS_NOT_PUBLIC";
  if (name === "AbortError" || name === "TimeoutError") return "NO_ANSWER_IN_TIME";
  if (code === "ENOTFOUND" || code === "EAI_AGAIN") return "NAME_NOT_FOUND";
  return isTlsCode(code ?? "") ? "CERTIFICATE_REFUSED" : "NOT_REACHED";
}
