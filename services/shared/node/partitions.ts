/** What the transporter must notice when RabbitMQ's cluster splits, and when it joins again. */
import { type ChannelModel, connect } from "amqplib";
import { getField, withTimeout } from "#backbone/basics";
import {
  destroyConnection,
  loadAmqpTlsFiles,
  probeMajority,
  repeatWhileOpen,
  withTemporaryChannel,
} from "#backbone/support";
import { parseLogin } from "./amqp-login.ts";

const ANSWER_MS = 5_000;
const CHECK_MS = 3_000;
const NOT_FOUND = 404;

/**
 * Nodes on a member that has lost its peers can still call each other, but not the others. So a node leaves its member only
 * for one that has a majority; if none has, it keeps what still works.
 * @param urls the first has the TLS files
 * @param exchange a name that the login may configure, and that nobody uses
 */
export async function findBetterMember(
  current: string,
  urls: readonly string[],
  exchange: string,
): Promise<string | undefined> {
  const hasMajority = async (url: string): Promise<boolean> => {
    let model: ChannelModel | undefined;
    try {
      const options = { ...loadAmqpTlsFiles(urls[0] ?? url), ...parseLogin(url) };
      model = await connect(url, { timeout: ANSWER_MS, ...options });
      model.on("error", () => {});
      await withTimeout(ANSWER_MS, probeMajority(model, exchange), Error);
      await withTimeout(ANSWER_MS, model.close(), Error);
      return true;
    } catch (error) {
      if (model) destroyConnection(model, error as Error);
      return false;
    }
  };
  if (await hasMajority(current)) return undefined;
  // During an election nobody answers, and after it everybody does.
  for (const url of urls.filter((one) => one !== current))
    if (await hasMajority(url)) return (await hasMajority(current)) ? undefined : url;
  return undefined;
}

/**
 * A member that returns deletes the queues that it had, by their names. That hits those which the nodes have made on another
 * member meanwhile, and RabbitMQ does not tell their consumers (measured on 4.2).
 */
export function watchQueues(
  model: ChannelModel,
  queues: readonly string[],
  onMissing: () => void,
): void {
  repeatWhileOpen(model, CHECK_MS, () =>
    withTemporaryChannel(model, async (channel) => {
      for (const queue of queues) await channel.checkQueue(queue);
    }).catch((error: unknown) => {
      if (getField(error, "code") === NOT_FOUND) onMissing();
    }),
  );
}
