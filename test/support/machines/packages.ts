/**
 * Simulates the Debian packages that docs/operators/several-machines.md installs: their programs, users, folders and
 * systemd units. It leaves all configuration to the page's commands.
 */
import { realpathSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { BIN_DIR } from "../../../cli/installation/folders.ts";
import { findMongod } from "../../../cli/servers/mongod-binary.ts";
import { findRabbit } from "../../../cli/servers/rabbitmq-binary.ts";
import { which } from "../../../cli/system/processes.ts";
import { ensureTool } from "../../../scripts/testing/tools.ts";
import { FEW_THREADS_FLAGS } from "../../proof/faults/partitions/broker.ts";

const writeUnit = (name: string, ...lines: string[]): string =>
  `cat >/etc/systemd/system/${name}.service <<'END'\n${lines.join("\n")}\nEND`;

/**
 * Writes the packages' programs into `bin`.
 * @returns the scripts that install the packages on a host
 */
export async function preparePackages(bin: string) {
  const writeProgram = (name: string, line: string): void =>
    writeFileSync(join(bin, name), `#!/bin/sh -e\n${line} "$@"\n`, { mode: 0o755 });
  const rabbit = await findRabbit(BIN_DIR);
  const env = Object.entries({
    PATH: rabbit.env.PATH ?? process.env.PATH,
    LC_ALL: "C.UTF-8",
    RUNNING_UNDER_SYSTEMD: "true",
    RABBITMQ_CONFIG_FILE: "/etc/rabbitmq/rabbitmq.conf",
    RABBITMQ_ENABLED_PLUGINS_FILE: "/etc/rabbitmq/enabled_plugins",
    RABBITMQ_MNESIA_BASE: "/var/lib/rabbitmq/mnesia",
    RABBITMQ_LOG_BASE: "/var/log/rabbitmq",
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: FEW_THREADS_FLAGS,
    RABBITMQ_CTL_ERL_ARGS: FEW_THREADS_FLAGS,
  }).map(([name, value]) => `${name}='${value}'`);
  // `rabbitmq-server` is installed as `rabbitmq-service`. Otherwise Residents would find it in PATH and use it for its
  // private RabbitMQ.
  for (const name of ["rabbitmq-server", "rabbitmqctl", "rabbitmq-plugins"])
    writeProgram(
      name.replace("-server", "-service"),
      `exec ${bin}/sudo -iu rabbitmq env ${env.join(" ")} ${join(dirname(rabbit.server), name)}`,
    );
  writeProgram("mongosh", `HOME=/srv exec ${await ensureTool("mongosh")}`);

  const firewall = writeUnit(
    "nftables",
    "User=root",
    "Type=oneshot",
    `ExecStart=${which("nft")} -f /etc/nftables.conf`,
  );
  const servers = [
    // These are created as normal users, not system users, so that the system user `residents` gets the same id on all
    // hosts. The hosts share npm's cache.
    `for name in mongodb rabbitmq; do
      id $name || useradd --no-create-home $name
      usermod --home /var/lib/$name $name
      install -d -o $name /var/lib/$name /var/log/$name
    done
    rm -rf /etc/rabbitmq; install -d -o rabbitmq /etc/rabbitmq`,
    // `--nounixsocket` is needed because the hosts share /tmp, where the socket would be created.
    writeUnit(
      "mongod",
      "User=mongodb",
      `ExecStart=${realpathSync(await findMongod(BIN_DIR))} --config /etc/mongod.conf --nounixsocket`,
    ),
    // Like the real package's unit, this unit finishes starting only when RabbitMQ is up.
    writeUnit(
      "rabbitmq-server",
      "User=root",
      `ExecStart=${bin}/rabbitmq-service`,
      "ExecStartPost=until : </dev/tcp/localhost/5672; do kill -0 $(cat /srv/rabbitmq-server.service.pid); sleep 1; done 2>/dev/null; rabbitmqctl await_startup",
    ),
    // The real package also starts RabbitMQ when it is installed.
    "systemctl start rabbitmq-server",
  ].join("\n");
  return { firewall, servers };
}
