/** Renders the reverse proxy's configuration for the site, in equivalent versions for Caddy and nginx. */
import { isIPv6 } from "node:net";
import { FILE_REQUEST_TIMEOUT_MS } from "../../services/gateway/settings.ts";
import { PROXY_LIMIT_MIB } from "../installation/largest-upload.ts";
import type { InitPlan } from "./plan.ts";

export function renderCaddyfile({ url, upstream, listen, tls }: InitPlan): string {
  const lines = [
    ...(listen ? [`bind ${listen}`] : []),
    ...(tls ? [`tls "${tls.certificate}" "${tls.key}"`] : []),
    `request_body {\n\t\tmax_size ${PROXY_LIMIT_MIB}MiB\n\t}`,
    `reverse_proxy ${upstream}`,
  ];
  return `# Residents. By default, Caddy speaks HTTP/2, passes streams on at once, and sets X-Forwarded-For.
${url.origin} {
\t${lines.join("\n\t")}
}
`;
}

export function renderNginx({ url, upstream, listen, tls }: InitPlan): string {
  const certbotDir = `/etc/letsencrypt/live/${url.hostname}`;
  /** Distinguishes the installations that share one nginx. */
  const port = upstream.split(":").at(-1);
  const addresses = listen
    ? [isIPv6(listen) ? `[${listen}]:` : `${listen}:`]
    : ["", "[::]:"];
  const renderListen = (port: string): string =>
    addresses.map((address) => `listen ${address}${port};`).join("\n    ");
  const redirect = `
server {
    ${renderListen("80")}
    server_name ${url.hostname};
    location / { return 308 ${url.origin}$request_uri; }
}
`;
  return `# Residents
upstream residents_${port} {
    server ${upstream};
    # Reuses connections, because a busy node accepts new ones only slowly.
    keepalive 512;
}

server {
    # nginx 1.25.1 and later prefer "http2 on;" and say so, but earlier ones know only this form.
    ${renderListen(`${url.port || 443} ssl http2`)}
    server_name ${url.hostname};
    ssl_certificate "${tls?.certificate ?? `${certbotDir}/fullchain.pem`}";
    ssl_certificate_key "${tls?.key ?? `${certbotDir}/privkey.pem`}";
    ssl_protocols TLSv1.2 TLSv1.3;
    ssl_ciphers ECDHE+AESGCM:ECDHE+CHACHA20;
    client_max_body_size ${PROXY_LIMIT_MIB}m;
    # Links to files and calendars contain their secret.
    access_log off;

    location / {
        proxy_pass http://residents_${port};
        proxy_http_version 1.1;
        proxy_set_header Connection "";
        proxy_set_header Host $http_host;
        proxy_set_header X-Forwarded-For $remote_addr;
        proxy_set_header X-Forwarded-Proto $scheme;
        # For the slowest upload. Streams turn buffering off themselves, with X-Accel-Buffering.
        proxy_read_timeout ${FILE_REQUEST_TIMEOUT_MS / 1_000 + 30}s;
    }
}
${url.port ? "" : redirect}`;
}
