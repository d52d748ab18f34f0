/** Replaces sockets and name resolution, so that a request goes nowhere even if the code under test lets it through. */
import { isIP, type LookupFunction, Socket, type TcpNetConnectOpts } from "node:net";
import {
  RequestFilteringHttpAgent,
  RequestFilteringHttpsAgent,
} from "request-filtering-agent";

const failure = (code: string): Error => Object.assign(new Error(code), { code });

/**
 * @param names the address of each host name; other names are not found
 * @param work gets the addresses to which real sockets would have connected; each is answered with ECONNREFUSED
 */
export async function withoutNetwork(
  names: Readonly<Record<string, string>>,
  work: (dialled: string[]) => Promise<void>,
): Promise<void> {
  const dialled: string[] = [];
  const lookup: LookupFunction = (name, _, done) => {
    const address = names[name];
    if (address === undefined) done(failure("ENOTFOUND"), []);
    else done(null, [{ address, family: isIP(address) }]);
  };
  const undo = [
    replaceConnect(lookup, dialled),
    replaceLookup(RequestFilteringHttpAgent.prototype, lookup),
    replaceLookup(RequestFilteringHttpsAgent.prototype, lookup),
  ];
  try {
    await work(dialled);
  } finally {
    for (const restore of undo) restore();
  }
}

type Restore = () => void;

function replaceConnect(lookup: LookupFunction, dialled: string[]): Restore {
  const real = Socket.prototype.connect;
  function connect(this: Socket, given: TcpNetConnectOpts | [TcpNetConnectOpts]): Socket {
    // `net.connect` passes its arguments as one list.
    const options = Array.isArray(given) ? given[0] : given;
    const { host = "localhost", lookup: resolve = lookup } = options;
    const dial = (address: string): void => {
      dialled.push(address);
      this.destroy(failure("ECONNREFUSED"));
    };
    // Writes wait while a socket is connecting.
    Object.assign(this, { connecting: true });
    setImmediate(() => {
      if (isIP(host) !== 0) return dial(host);
      resolve(host, { all: true }, (error, found) => {
        if (error) this.destroy(error);
        else dial(typeof found === "string" ? found : String(found[0]?.address));
      });
    });
    return this;
  }
  Object.assign(Socket.prototype, { connect });
  return () => Object.assign(Socket.prototype, { connect: real });
}

/** The address filter asks the system's resolver unless it is given another. */
function replaceLookup(
  agent: Pick<RequestFilteringHttpAgent, "createConnection">,
  lookup: LookupFunction,
): Restore {
  const real = agent.createConnection;
  agent.createConnection = function (options, listener) {
    return real.call(this, { ...options, lookup }, listener);
  };
  return () => Object.assign(agent, { createConnection: real });
}
