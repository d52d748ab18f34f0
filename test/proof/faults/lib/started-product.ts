/** Runs the real `npm start`, with its own MongoDB and RabbitMQ, for the scenarios that test its supervisor. */
import { npmStart, type StartedProcess } from "#harness/npm-start";
import type { RunFile } from "../../../../cli/installation/run-file.ts";
import { ADMIN_PASSWORD } from "./lab.ts";
import type { OwnServers } from "./scenario.ts";

const ENV = {
  PORT: "0",
  RATE_LIMIT_PER_MINUTE: "0",
  RATE_LIMIT_AUTH_PER_MINUTE: "0",
  ADMIN_PASSWORD,
};

export class StartedProduct {
  #process: StartedProcess | undefined;

  async start(dataDir: string, env: Record<string, string> = {}): Promise<OwnServers> {
    const product = npmStart({ ...ENV, ...env }, dataDir);
    this.#process = product;
    await product.said(/^ready /m, 120_000).catch(async (error: unknown) => {
      await product.dispose();
      throw error;
    });
    const { mongoUrl, amqpUrl, managementUrl } = this.readRunFile();
    return {
      mongoUrl,
      amqpUrl,
      managementUrl: new URL(managementUrl as string).origin,
      env: { DB_PREFIX: "app", AMQP_URL: amqpUrl },
      stop: () => product.dispose(),
    };
  }

  readRunFile(): RunFile {
    const runFile = this.#process?.run();
    if (!runFile) throw new Error(`There is no run.json:\n${this.#process?.output()}`);
    return runFile;
  }

  isReady(): Promise<boolean> {
    const url = `${this.readRunFile().url}/health/ready`;
    return fetch(url, { signal: AbortSignal.timeout(2_000) }).then(
      async (response) =>
        response.ok && ((await response.json()) as { status: string }).status === "ready",
      () => false,
    );
  }
}
