/** `npm run messages [-- portal]`, also a step of `npm run check`: writes `messages.d.ts` into the `locales/` folders. */
import { globSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../../cli/installation/folders.ts";
import { declareMessages } from "./message-types.ts";

const [owners = "{portal,services/*}"] = process.argv.slice(2);

for (const name of globSync(`${owners}/locales`, { cwd: ROOT })) {
  const folder = join(ROOT, name);
  writeFileSync(join(folder, "messages.d.ts"), declareMessages(folder));
}
