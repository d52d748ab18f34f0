/**
 * Replaces sockets and DNS lookups, so that no request leaves the process even if the code under test fails to block
 * it.
 */
import { isIP, type LookupFunction, Socket, type TcpNetConnectOpts } from "node:net";
import {
  RequestFilteringHttpAgent,
  RequestFilteringHttpsAgent,
} from "request-filtering-agent";

const failure = (code: string): Error => Object.assign(new Error(code), { code });

/**
 * Runs `work` with fake sockets and DNS. Every connection attempt fails with ECONNREFUSED.
 * @param names the IP address of each host name. Other names fail with ENOTFOUND.
 * @param work receives the list of addresses that real sockets would have connected to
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
  function connect(this: Socket, args: TcpNetConnectOpts | [TcpNetConnectOpts]): Socket {
    // `net.connect` passes its arguments as one array.
    const options = Array.isArray(args) ? args[0] : args;
    const { host = "localhost", lookup: resolve = lookup } = options;
    const dial = (address: string): void => {
      dialled.push(address);
      this.destroy(failure("ECONNREFUSED"));
    };
    // Marks the socket as connecting, so that writes are buffered instead of failing.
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

/** Makes a request-filtering agent use the fake DNS lookup, because it would otherwise ask the system's resolver. */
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
