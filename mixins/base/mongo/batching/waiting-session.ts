/**
 * Keeps commands on `tx.session` from overtaking buffered writes. The methods of a wrapped collection wait
 * in the transaction's queue, but any other command goes straight to the driver. The driver has no public hook that
 * can delay a command, so this wraps its server selection, which every command awaits. It also wraps the
 * selected server, so that the commit can wait for a command that no code awaits.
 */
import type { ClientSession } from "mongodb";
import { getField } from "../../util/values/get-field.ts";
import { createHiddenField } from "../../util/values/hidden-field.ts";
import type { CallbackRun } from "../run.ts";
import { registerRun } from "../scope.ts";
import type { TransactionAttempt } from "../transaction-attempt.ts";

interface Server {
  command(operation: { session?: object }, ...args: unknown[]): Promise<unknown>;
}
interface Topology {
  selectServer(selector: unknown, options?: { session?: object }): Promise<Server>;
}

const attemptsByAlias = createHiddenField<object, TransactionAttempt>();
const wrapped = new WeakSet<Topology | Server>();

/**
 * Returns the session for `tx.session`. It is an alias whose commands first send the buffered writes. Those commands
 * fail if the attempt has failed, because they would otherwise run outside the transaction.
 */
export function lendWaitingSession(run: CallbackRun): ClientSession {
  run.lendSession();
  const { attempt } = run;
  attempt.waitingSession ??= createAlias(attempt);
  registerRun(attempt.waitingSession, run);
  return attempt.waitingSession;
}

function createAlias(attempt: TransactionAttempt): ClientSession {
  const { client, session } = attempt;
  const topology = getField(client, "topology") as Topology | undefined;
  if (topology?.selectServer && !wrapped.has(topology)) wrapTopology(topology);
  const alias = new Proxy(session, {});
  attemptsByAlias.set(alias, attempt);
  return alias;
}

function wrapTopology(topology: Topology): void {
  const selectServer = topology.selectServer.bind(topology);
  topology.selectServer = (selector, options) => {
    const attempt = attemptsByAlias.get(options?.session);
    // After its own commit or abort, a callback may use the session outside the transaction.
    if (!attempt?.session.inTransaction()) return selectServer(selector, options);
    const selection = attempt.send().then(() => selectServer(selector, options));
    return attempt.trackSessionCommand(selection.then(wrapServer));
  };
  wrapped.add(topology);
}

function wrapServer(server: Server): Server {
  if (wrapped.has(server)) return server;
  const command = server.command.bind(server);
  server.command = (operation, ...args) => {
    const reply = command(operation, ...args);
    return attemptsByAlias.get(operation.session)?.trackSessionCommand(reply) ?? reply;
  };
  wrapped.add(server);
  return server;
}
