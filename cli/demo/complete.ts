/** Makes the demo's history. It loads several domains, so `start` runs it as a process that gives the memory back. */
import { readEnv } from "../../services/settings.ts";
import { demoPassword } from "./demo.ts";
import { seedHistory } from "./history.ts";

const [url = "", dataDir = ""] = process.argv.slice(2);
try {
  await seedHistory({ url, dataDir, password: demoPassword(dataDir), env: readEnv() });
  process.exit(0);
} catch (error) {
  console.error(String(error));
  process.exit(1);
}
