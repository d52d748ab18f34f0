/**
 * Keeps commands on `tx.session` from overtaking buffered inserts that are still being sent. A wrapped collection waits
 * in the transaction's queue, but any other collection goes straight to the driver. The driver has no public hook that
 * can delay a command, so this wraps its server selection, which every command awaits.
 */
import type { ClientSession } from "mongodb";
import { getField } from "../../util/values/get-field.ts";
import type { TransactionAttempt } from "../transaction-attempt.ts";

interface Topology {
  selectServer(selector: unknown, options?: { session?: object }): Promise<unknown>;
}

const waitsBySession = new WeakMap<object, () => Promise<void>>();
const wrappedTopologies = new WeakSet<Topology>();

/**
 * Returns an alias of the attempt's session, whose commands wait until the buffered inserts have been accepted. They
 * fail if the attempt has failed, because they would otherwise run outside the transaction.
 */
export function createWaitingSession(attempt: TransactionAttempt): ClientSession {
  const { client, queue, session, writes } = attempt;
  const topology = getField(client, "topology") as Topology | undefined;
  if (topology?.selectServer && !wrappedTopologies.has(topology)) wrap(topology);
  const alias = new Proxy(session, {});
  const sending = queue.idle;
  waitsBySession.set(alias, async () => {
    if (!writes.isSpeculative) return;
    await sending;
    queue.throwFailure();
  });
  return alias;
}

function wrap(topology: Topology): void {
  const selectServer = topology.selectServer.bind(topology);
  topology.selectServer = (selector, options) => {
    const wait = options?.session && waitsBySession.get(options.session);
    return wait
      ? wait().then(() => selectServer(selector, options))
      : selectServer(selector, options);
  };
  wrappedTopologies.add(topology);
}
