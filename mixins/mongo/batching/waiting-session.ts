/**
 * Keeps commands on `tx.session` from overtaking buffered inserts that are still being sent. A wrapped collection waits
 * in the transaction's queue, but any other collection goes straight to the driver. The driver has no public hook that
 * can delay a command, so this wraps its server selection, which every command awaits.
 */
import type { ClientSession } from "mongodb";
import { getField } from "../../util/values/get-field.ts";
import type { CallbackRun } from "../run.ts";
import { registerRun } from "../scope.ts";

interface Topology {
  selectServer(selector: unknown, options?: { session?: object }): Promise<unknown>;
}

const waitsBySession = new WeakMap<object, () => Promise<void>>();
const wrappedTopologies = new WeakSet<Topology>();

/**
 * Returns the session for `tx.session`. While inserts are being sent, it is an alias whose commands wait for them. Those
 * commands fail if the attempt has failed, because they would otherwise run outside the transaction.
 */
export function lendWaitingSession(run: CallbackRun): ClientSession {
  const session = run.lendSession();
  const { client, queue, writes } = run.attempt;
  if (!writes.isSpeculative) return session;
  const topology = getField(client, "topology") as Topology | undefined;
  if (topology?.selectServer && !wrappedTopologies.has(topology)) wrap(topology);
  const alias = new Proxy(session, {});
  const sending = queue.idle;
  waitsBySession.set(alias, async () => {
    if (!writes.isSpeculative) return;
    await sending;
    queue.throwFailure();
  });
  registerRun(alias, run);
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
