import amqp from "amqplib";

/**
 * Lets amqplib choose the TLS server name of the connection that `open` begins. Moleculer always passes the URL's host
 * as that name, and has no option against it. Node.js rejects such a connection if the host is an IP address.
 * @param open must call amqplib's `connect` synchronously
 */
export function omitServerName<T>(open: () => T): T {
  const { connect } = amqp;
  const connectWithoutName = (url: string, options: object): unknown =>
    connect(url, { ...options, servername: undefined });
  Object.assign(amqp, { connect: connectWithoutName });
  try {
    return open();
  } finally {
    Object.assign(amqp, { connect });
  }
}
