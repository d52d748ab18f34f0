/** `npm run portal`, also a step of `npm start`. A running gateway serves the new build at once. */

import { run, say, seconds } from "../../cli/terminal/say.ts";
import { buildPortal } from "./portal.ts";

run(async () => {
  const since = performance.now();
  await buildPortal();
  say(`portal: built, ${seconds(since)}`);
});
