/**
 * Requests to external servers. The address is checked when connecting, after DNS resolution, so no host name can lead
 * to the internal network, not even by changing its address. Redirects are not followed.
 */
import { request as requestHttp } from "node:http";
import { request as requestHttps } from "node:https";
import { useAgent } from "request-filtering-agent";

const TIMEOUT_MS = 10_000;

export interface PostResult {
  /** HTTP status. null: there was no response. */
  answer: number | null;
  /** Code for the reason why there was no response. */
  fault: string | null;
}

export interface Message {
  headers: Readonly<Record<string, string>>;
  body: string;
}

/** @param isPrivateAllowed permit private networks, for tests and internal servers */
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
      const outgoing = request(url, {
        method: "POST",
        headers: { ...headers, "content-length": Buffer.byteLength(body) },
        agent: useAgent(url, {
          allowPrivateIPAddress: isPrivateAllowed,
          keepAlive: false,
        }),
        signal: AbortSignal.timeout(TIMEOUT_MS),
      });
      outgoing.once("error", fail);
      outgoing.once("response", (response) => {
        resolve({ answer: response.statusCode ?? 0, fault: null });
        // The response body is not needed.
        response.destroy();
      });
      outgoing.end(body);
    } catch (error) {
      fail(error as Error);
    }
  });
}

/** Returns our code for a failed request. The address filter's error has no code, so it is recognised by its message. */
function classifyError({ name, code, message }: NodeJS.ErrnoException): string {
  if (/is not allowed/.test(message)) return "ADDRESS_NOT_PUBLIC";
  if (name === "AbortError" || name === "TimeoutError") return "NO_ANSWER_IN_TIME";
  if (code === "ENOTFOUND" || code === "EAI_AGAIN") return "NAME_NOT_FOUND";
  return /CERT|SSL|TLS|ALTNAME/.test(code ?? "") ? "CERTIFICATE_REFUSED" : "NOT_REACHED";
}
