import { credentials } from "amqplib";

/**
 * Returns the user name and password of an AMQP URL as a socket option for amqplib. amqplib itself would decode them as
 * Latin-1, which garbles non-ASCII characters.
 */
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
