/** `npm run test:servers`: keeps mongod and RabbitMQ running for tests until Ctrl-C. `npm test` then uses them. */
import { run, say } from "../../cli/terminal/say.ts";
import { startTestServers } from "./test-servers.ts";

run(async () => {
  const servers = await startTestServers();
  say("test servers are running; Ctrl-C stops them");
  await new Promise<void>((resolve) => {
    for (const signal of ["SIGINT", "SIGTERM"] as const)
      process.on(signal, () => resolve());
  });
  await servers.stop();
  process.exit(0);
});
