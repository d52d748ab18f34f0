/** Checks TLS and the reverse proxy by requesting the installation's public URL, as a browser would. */
import { once } from "node:events";
import { request } from "node:https";
import { isIP } from "node:net";
import { connect } from "node:tls";
import { DAY_MS } from "#backbone/basics";
import { getServerUrl } from "#shared/settings/addresses";
import type { Env } from "#shared/settings/env";
import { PROXY_PROBE_PATH } from "../../services/gateway/pages/proxy-probe.ts";
import { LARGEST_UPLOAD, PROXY_LIMIT_MIB } from "../installation/largest-upload.ts";
import { Advice, type Report } from "../terminal/report.ts";
import { StartError } from "../terminal/say.ts";
import { REMEDIES } from "./remedies.ts";

const RESPONSE_TIMEOUT_MS = 15_000;
const MIN_CERTIFICATE_DAYS = 10;
/**
 * The check sends this value as X-Forwarded-For. A correct proxy replaces it or appends the real address, so the
 * gateway must not report it as the client's address.
 */
const FAKE_CLIENT_ADDRESS = "claimed-by-client";

export async function checkProxy(report: Report, env: Env): Promise<void> {
  const url = getServerUrl(env);
  if (!url.startsWith("https://")) {
    await report.check("TLS", () => {
      throw new Advice(
        "There is no public https address",
        "in production, set PUBLIC_URL",
      );
    });
    return;
  }
  if (!(await report.check("TLS", () => checkTls(new URL(url))))) return;
  const probe = readProbe(url, env);
  if (
    !(await report.check("proxy", () => probe.then(() => `${url} leads to the gateway`)))
  )
    return;
  await report.check("streams", async () => checkStream(await probe));
  await report.check("client address", async () => checkAddress(await probe, env));
  await report.check("uploads", () => checkUpload(url));
}

async function checkTls({ hostname, port, origin }: URL): Promise<string> {
  const host = hostname.replace(/[[\]]/g, "");
  const socket = connect({
    host,
    port: Number(port || 443),
    ...(!isIP(host) && { servername: host }),
    ALPNProtocols: ["h2", "http/1.1"],
  });
  try {
    await once(socket, "secureConnect", {
      signal: AbortSignal.timeout(RESPONSE_TIMEOUT_MS),
    }).catch((error: NodeJS.ErrnoException) => {
      throw new StartError(
        `${origin} can't be reached (${error.name === "AbortError" ? "no answer" : error.message || error.code})`,
        socket.authorizationError
          ? "give the proxy a valid certificate for this name, with its chain; for a private CA, set NODE_EXTRA_CA_CERTS"
          : `${REMEDIES.startProxy}, and check its log, the DNS record and the firewall`,
      );
    });
    const daysLeft = Math.floor(
      (Date.parse(socket.getPeerCertificate().valid_to) - Date.now()) / DAY_MS,
    );
    if (socket.alpnProtocol !== "h2")
      throw new Advice(
        "The proxy does not offer HTTP/2, so a few open tabs use up a browser's connections",
        "enable it",
      );
    if (daysLeft < MIN_CERTIFICATE_DAYS)
      throw new Advice(
        `The certificate expires within ${daysLeft + 1} days`,
        "renew it, and reload the proxy",
      );
    return `HTTP/2, and a certificate for another ${daysLeft} days`;
  } finally {
    socket.destroy();
  }
}

/** Requests the gateway's test stream through the proxy, and returns the first chunk that arrives. */
async function readProbe(url: string, { HOST, PORT }: Env): Promise<string> {
  const response = await fetch(`${url}${PROXY_PROBE_PATH}`, {
    headers: { "x-forwarded-for": FAKE_CLIENT_ADDRESS },
    redirect: "manual",
    signal: AbortSignal.timeout(RESPONSE_TIMEOUT_MS),
  });
  if (response.headers.get("content-type")?.startsWith("text/event-stream"))
    for await (const chunk of response.body ?? []) return Buffer.from(chunk).toString();
  throw new StartError(
    `${url} does not lead to the gateway (HTTP ${response.status})`,
    `the service must run, and the proxy must pass all paths to ${HOST}:${PORT}`,
  );
}

function checkStream(firstChunk: string): string {
  if (!firstChunk.includes("event: end")) return "changes are passed on at once";
  throw new StartError(
    "The proxy holds streams back, so the portal shows no live changes",
    "turn its buffering and compression off for text/event-stream",
  );
}

function checkAddress(firstChunk: string, { TRUST_PROXY }: Env): string {
  if (!TRUST_PROXY)
    throw new StartError(
      "All visitors share the proxy's rate limits",
      "set TRUST_PROXY=true",
    );
  if (firstChunk.includes(FAKE_CLIENT_ADDRESS))
    throw new StartError(
      "The proxy does not name the client, so visitors share their rate limits or can evade them",
      "let it set X-Forwarded-For (nginx: proxy_set_header X-Forwarded-For $remote_addr)",
    );
  return "the proxy names the client";
}

/**
 * Checks that the proxy accepts a request as large as the largest upload. No route accepts such a file without a login,
 * so no body is sent. The request only announces the size, with `Expect: 100-continue`.
 */
async function checkUpload(url: string): Promise<string> {
  const uploadRequest = request(`${url}/health/live`, {
    method: "POST",
    headers: { "content-length": LARGEST_UPLOAD, expect: "100-continue" },
    signal: AbortSignal.timeout(RESPONSE_TIMEOUT_MS),
  });
  const status = await new Promise((resolve, reject) => {
    uploadRequest.on("continue", resolve).on("error", reject);
    uploadRequest.on("response", ({ statusCode }) => resolve(statusCode));
  }).finally(() => uploadRequest.destroy());
  const size = `${Math.ceil(LARGEST_UPLOAD / 2 ** 20)} MiB`;
  if (status !== 413) return `the proxy does not refuse a request that announces ${size}`;
  throw new StartError(
    `The proxy refuses files of ${size}`,
    `raise its limit (nginx: client_max_body_size ${PROXY_LIMIT_MIB}m)`,
  );
}
