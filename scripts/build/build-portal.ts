/**
 * `npm run portal` builds the portal, and `npm start` also runs this script. A running gateway serves the new build
 * without a restart.
 */

import { formatElapsed, run, say } from "../../cli/terminal/say.ts";
import { buildPortal } from "./portal.ts";

run(async () => {
  const startedAt = performance.now();
  await buildPortal();
  say(`portal: built, ${formatElapsed(startedAt)}`);
});
