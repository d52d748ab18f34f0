/**
 * Simulates machines with Linux network namespaces. This process's namespace routes between them, so the test can drop
 * their packets and still reach every machine itself.
 */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import type { Machine } from "#harness/machine";

/** The IP address at which the simulated machines reach the test's own process. */
export const ROUTER_ADDRESS = "10.77.0.1";

export interface CutOptions {
  /** The machines that can't be reached any more. The default is all other machines. */
  from?: readonly Machine[];
  /** If set, only the packets from and to these TCP ports are dropped. */
  ports?: readonly number[];
  /** If true, the machine can still send, but receives nothing. */
  isOneWay?: boolean;
}

const runShellLines = (lines: readonly string[], enter: readonly string[] = []): void => {
  const [file = "", ...args] = [...enter, "sh", "-ec", lines.join("\n")];
  execFileSync(file, args);
};

export class Network {
  readonly machines: readonly Machine[];

  private constructor(machines: readonly Machine[]) {
    this.machines = machines;
  }

  /**
   * Creates `count` machines. It works only in a process that `isolate` has started, whose exit removes the whole
   * network.
   */
  static async create(count: number): Promise<Network> {
    if (process.ppid !== 1) throw new Error("The network needs namespaces of its own.");
    runShellLines([
      "ip link set lo up",
      `ip address add ${ROUTER_ADDRESS}/32 dev lo`,
      "echo 1 > /proc/sys/net/ipv4/ip_forward",
    ]);
    const numbers = Array.from({ length: count }, (_, index) => index + 1);
    return new Network(await Promise.all(numbers.map(addMachine)));
  }

  /**
   * Cuts a machine off by silently dropping its packets, as a broken switch does. Each call replaces the previous cut.
   */
  cut(
    machine: Machine,
    { from = this.machines, ports, isOneWay }: CutOptions = {},
  ): void {
    const peers = `{ ${from.map(({ address }) => address)} }`;
    const directions = [
      `ip saddr ${peers} ip daddr ${machine.address}`,
      ...(isOneWay ? [] : [`ip saddr ${machine.address} ip daddr ${peers}`]),
    ];
    const portMatches = ports
      ? [`tcp sport { ${ports} }`, `tcp dport { ${ports} }`]
      : [""];
    this.#setDropRules(
      directions.flatMap((direction) =>
        portMatches.map((portMatch) => `${direction} ${portMatch}`),
      ),
    );
  }

  heal(): void {
    this.#setDropRules([]);
  }

  #setDropRules(matches: readonly string[]): void {
    const input = [
      "flush ruleset",
      "add table ip router",
      "add chain ip router between { type filter hook forward priority 0; }",
      ...matches.map((match) => `add rule ip router between ${match} drop`),
    ].join("\n");
    execFileSync("nft", ["--file", "-"], { input: `${input}\n` });
  }
}

async function addMachine(number: number): Promise<Machine> {
  // The sleeping process keeps the namespace alive, because a namespace exists only while a process is in it.
  const namespaceProcess = spawn("unshare", [
    "--net",
    "sh",
    "-c",
    "echo; exec sleep infinity",
  ]);
  await once(namespaceProcess.stdout, "data");
  const [address, link] = [`10.77.${number}.2`, `machine${number}`];
  const enter = ["nsenter", `--net=/proc/${namespaceProcess.pid}/ns/net`] as const;
  runShellLines([
    `ip link add name ${link} type veth peer name uplink netns ${namespaceProcess.pid}`,
    `ip address add 10.77.${number}.1/24 dev ${link}`,
    `ip link set ${link} up`,
  ]);
  runShellLines(
    [
      "ip link set lo up",
      `ip address add ${address}/24 dev uplink`,
      "ip link set uplink up",
      `ip route add default via 10.77.${number}.1`,
    ],
    enter,
  );
  return { address, enter };
}
