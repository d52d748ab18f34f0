/** Checks whether a RabbitMQ server is available and accepts our login. */
import { setTimeout as delay } from "node:timers/promises";
import { connect } from "amqplib";
import {
  AMQP_TLS,
  buildTlsHint,
  explainTlsError,
  loadAmqpTlsFiles,
  messageOfError,
  parseAmqpUrls,
} from "#backbone/support";
import { parseLogin } from "#shared/node/amqp-login";
import { StartError, warnOnce } from "../terminal/say.ts";

const RETRY_DELAY_MS = 2_000;

/**
 * Waits until one of the RabbitMQ hosts in the URL accepts a connection, and returns the server's version. Throws at
 * once if waiting can't help, as with a wrong password. If `waits` is false, each host is tried only once.
 */
export async function checkRabbit(
  text: string,
  name = "AMQP_URL",
  { waits = true } = {},
): Promise<string> {
  const urls = parseAmqpUrls(text);
  for (let attempt = 0; ; attempt++) {
    const url = urls[attempt % urls.length] as string;
    try {
      const connection = await connect(url, {
        timeout: 3_000,
        ...loadAmqpTlsFiles(url),
        ...parseLogin(url),
      });
      connection.on("error", () => {});
      await connection.close();
      return connection.connection.serverProperties.version;
    } catch (error) {
      const fatalError = toFatalError(error, name);
      if (fatalError) throw fatalError;
      const text = messageOfError(error);
      if (!waits && attempt === urls.length - 1)
        throw new StartError(
          `RabbitMQ does not answer (${text})`,
          `see its log, and check ${name}`,
        );
      warnOnce(
        `RabbitMQ at ${name} does not answer yet (${text.split("\n")[0]}); waiting for it${buildTlsHint(text, url, AMQP_TLS)}`,
      );
      // Pauses only after all hosts have been tried, because another member of the cluster may be available.
      if (attempt % urls.length === urls.length - 1) await delay(RETRY_DELAY_MS);
    }
  }
}

/**
 * Returns the error to throw if retrying can't help: a TLS error, a rejected login or an inaccessible vhost. Returns
 * undefined if the connection should be retried.
 */
function toFatalError(error: unknown, name: string): StartError | undefined {
  const fault = explainTlsError(error, name, AMQP_TLS);
  if (fault) return new StartError(fault.reason, fault.remedy);
  // amqplib's errors of the handshake have no `code`, but their messages begin with RabbitMQ's.
  const text = messageOfError(error);
  if (/^Handshake terminated by server: 403 /.test(text))
    return new StartError(
      `RabbitMQ refuses the login of ${name}`,
      `correct user and password in ${name}`,
    );
  if (/^(Handshake terminated by server: 530 |Expected ConnectionOpenOk)/.test(text))
    return new StartError(
      `RabbitMQ has no such vhost, or the user in ${name} may not access it`,
      `rabbitmqctl add_vhost and set_permissions, or correct ${name}`,
    );
  return undefined;
}
