/** The accounts that the login page offers, with their passwords, to a developer at this machine. */
import { existsSync, readFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import type { Env } from "#shared/settings/env";

type Request = Pick<IncomingMessage, "headers"> & {
  socket: { remoteAddress?: string | undefined };
};

const LOOPBACK = /^(localhost|::1|\[::1\]|(::ffff:)?127(\.\d{1,3}){3})$/;
const PROXY_HEADER = /^(x-forwarded-|(forwarded|via|x-real-ip)$)/;

/** A proxy on this machine connects from loopback too. */
const isFromThisMachine = ({ socket, headers }: Request): boolean =>
  LOOPBACK.test(socket.remoteAddress ?? "") &&
  LOOPBACK.test(URL.parse(`http://${headers.host}`)?.hostname ?? "") &&
  // nginx adds no header by default, but it drops this one, which browsers send.
  headers.connection?.toLowerCase() === "keep-alive" &&
  !Object.keys(headers).some((name) => PROXY_HEADER.test(name));

export function listDemoLogins(env: Env, req: Request): object[] {
  const isPublic = env.PUBLIC_URL !== "" || env.TRUST_PROXY;
  if (env.NODE_ENV !== "development" || isPublic || !isFromThisMachine(req)) return [];
  const named = env.DEMO_LOGINS.map((login) => {
    const [role, email, password] = login.split(":");
    return { role, email, password };
  });
  const file = env.DEMO_LOGINS_PATH;
  return existsSync(file) ? [...named, ...JSON.parse(readFileSync(file, "utf8"))] : named;
}
