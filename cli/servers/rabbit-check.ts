/** Checks whether a RabbitMQ server is available and accepts our login. */
import { setTimeout as delay } from "node:timers/promises";
import { connect } from "amqplib";
import { AMQP_TLS, amqpUrls, hintOfTls, tlsFault, tlsFilesOf } from "#backbone/support";
import { parseLogin } from "#shared/node/amqp-login";
import { StartError, warnOnce } from "../terminal/say.ts";

const RETRY_MS = 2_000;

/** Waits until one of the hosts answers. Fails if waiting can't help. @returns its version */
export async function checkRabbit(
  text: string,
  name = "AMQP_URL",
  { waits = true } = {},
): Promise<string> {
  const urls = amqpUrls(text);
  for (let turn = 0; ; turn++) {
    const url = urls[turn % urls.length] as string;
    try {
      const connection = await connect(url, {
        timeout: 3_000,
        ...tlsFilesOf(url),
        ...parseLogin(url),
      });
      connection.on("error", () => {});
      await connection.close();
      return connection.connection.serverProperties.version;
    } catch (error) {
      const final = finalErrorOf(error, name);
      if (final) throw final;
      const text = messageOf(error);
      if (!waits && turn === urls.length - 1)
        throw new StartError(
          `RabbitMQ does not answer (${text})`,
          `see its log, and check ${name}`,
        );
      warnOnce(
        `RabbitMQ at ${name} does not answer yet (${text.split("\n")[0]}); waiting for it${hintOfTls(text, url, AMQP_TLS)}`,
      );
      // Tries the other hosts first, because a cluster may have unavailable members.
      if (turn % urls.length === urls.length - 1) await delay(RETRY_MS);
    }
  }
}

/** The error to throw if waiting can't help. */
function finalErrorOf(error: unknown, name: string): StartError | undefined {
  const fault = tlsFault(error, name, AMQP_TLS);
  if (fault) return new StartError(fault.reason, fault.remedy);
  const text = messageOf(error);
  if (/ACCESS.REFUSED|403/.test(text))
    return new StartError(
      `RabbitMQ refuses the login of ${name}`,
      `correct user and password in ${name}`,
    );
  if (/NOT.ALLOWED|530|Expected ConnectionOpenOk/.test(text))
    return new StartError(
      `RabbitMQ has no such vhost, or the user in ${name} may not access it`,
      `rabbitmqctl add_vhost and set_permissions, or correct ${name}`,
    );
  return undefined;
}

const messageOf = (error: unknown): string =>
  error instanceof Error ? error.message : String(error);
