import { credentials } from "amqplib";

/** A URL's login as a socket option. amqplib itself decodes it as Latin-1, which garbles letters beyond ASCII. */
export function parseLogin(url: string): {
  credentials: ReturnType<typeof credentials.plain>;
} {
  const { username, password } = new URL(url);
  return {
    credentials: username
      ? credentials.plain(decodeURIComponent(username), decodeURIComponent(password))
      : credentials.plain("guest", "guest"),
  };
}
