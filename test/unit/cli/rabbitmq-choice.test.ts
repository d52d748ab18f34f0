/** Tests which RabbitMQ installation `npm start` chooses. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import {
  chooseRabbit,
  type RabbitRequirements,
} from "../../../cli/servers/rabbitmq-binary.ts";
import {
  describeRabbit,
  type RabbitProgram,
} from "../../../cli/servers/rabbitmq-program.ts";

/** The RabbitMQ release series that each source offers on a machine. `?` means that the series is unknown. */
interface Machine {
  path?: string;
  system?: string;
  unpacked?: string;
  apt?: string;
  conda?: true;
}

async function choose(machine: Machine, requirements: Partial<RabbitRequirements> = {}) {
  const programFrom = (
    server: string,
    series: string | undefined,
  ): RabbitProgram | undefined =>
    series ? { server, series: series === "?" ? undefined : series, env: {} } : undefined;
  const system = () => programFrom("system", machine.system);
  const unpacked = () => programFrom("unpacked", machine.unpacked);
  const { server, series } = await chooseRabbit(
    {
      path: () => programFrom("path", machine.path),
      system,
      unpacked,
      conda: async (series) => programFrom("conda", machine.conda && series),
      debian: async () => system() ?? unpacked() ?? programFrom("apt", machine.apt),
    },
    { platform: "linux", ...requirements },
  );
  return `${server} ${series ?? "?"}`;
}

const writtenBy = (series?: string) => ({ data: { folder: "/data/rabbitmq", series } });

describe("choice of the RabbitMQ installation", () => {
  it.each<[Machine, string]>([
    [{ path: "?", system: "3.10", conda: true }, "path ?"],
    [{ path: "3.13", system: "4.0", conda: true }, "path 3.13"],
    [{ system: "4.0", conda: true }, "system 4.0"],
    [{ system: "3.10", conda: true }, "conda 4.2"],
    [{ system: "3.10" }, "system 3.10"],
    [{ unpacked: "3.10", apt: "3.10" }, "unpacked 3.10"],
    [{ apt: "3.10" }, "apt 3.10"],
  ])("on the machine %o, chooses %s", async (machine, expected) => {
    expect(await choose(machine)).toBe(expected);
  });

  it.each<[string | undefined, Machine, string]>([
    ["3.10", { path: "4.2", system: "3.10", conda: true }, "system 3.10"],
    ["4.2", { path: "4.3", system: "3.10", conda: true }, "conda 4.2"],
    ["4.2", { path: "?" }, "path ?"],
    [undefined, { path: "4.2", system: "3.10", conda: true }, "system 3.10"],
    [undefined, { apt: "3.10", conda: true }, "apt 3.10"],
  ])(
    "for data written by %s on the machine %o, chooses %s",
    async (series, machine, expected) => {
      expect(await choose(machine, { ...writtenBy(series), version: "4.1" })).toBe(
        expected,
      );
    },
  );

  it("uses the version set in RABBITMQ_VERSION", async () => {
    const machine: Machine = { apt: "3.10", conda: true };
    expect(await choose(machine, { version: "3.10" })).toBe("apt 3.10");
    expect(await choose(machine, { version: "4.1.3" })).toBe("conda 4.1");
    await expect(choose(machine, { version: "new" })).rejects.toThrow(
      "RABBITMQ_VERSION is new; remedy",
    );
  });

  it("fails rather than use a different RabbitMQ release series than the one that wrote the data", async () => {
    await expect(choose({ system: "3.10" }, writtenBy("4.2"))).rejects.toThrow(
      "RabbitMQ 4.2, which wrote /data/rabbitmq, was not found; remedy",
    );
  });

  it("suggests the platform's install command if no RabbitMQ is found", async () => {
    await expect(choose({})).rejects.toThrow("remedy: install rabbitmq-server");
    await expect(choose({}, { platform: "darwin" })).rejects.toThrow(
      "remedy: brew install rabbitmq",
    );
  });

  it("detects an installation's release series from its plugin folder", () => {
    const home = mkdtempSync(join(tmpdir(), "residents-rabbit-"));
    const server = join(home, "sbin/rabbitmq-server");
    try {
      mkdirSync(join(home, "sbin"));
      writeFileSync(server, "");
      expect(describeRabbit(server).series).toBeUndefined();
      mkdirSync(join(home, "plugins/rabbit_common-3.10.8"), { recursive: true });
      expect(describeRabbit(server).series).toBe("3.10");
    } finally {
      rmSync(home, { recursive: true });
    }
  });
});
