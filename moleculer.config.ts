/** Broker options of every node. The settings come from the environment (services/settings.ts, .env.example). */
import { brokerOptions } from "#shared/node/broker-options";
import { contracts } from "./services/contracts.ts";
import { readEnv } from "./services/settings.ts";

// Under `npm start`: shut down if the supervisor has died.
process.on("disconnect", () => process.kill(process.pid, "SIGTERM"));

export default brokerOptions(readEnv(), contracts);
