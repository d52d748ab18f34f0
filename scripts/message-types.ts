/** `npm run messages`, also a step of `npm run check`: writes `messages.d.ts` into each `locales/` folder. */
import { globSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./lib/folders.ts";
import { declareMessages } from "./lib/message-types.ts";

for (const name of globSync("{portal,services/*}/locales", { cwd: ROOT })) {
  const folder = join(ROOT, name);
  writeFileSync(join(folder, "messages.d.ts"), declareMessages(folder));
}
