/** `npm run portal`, also a step of `npm start`. A running gateway serves the new build at once. */
import { buildPortal } from "./lib/build-portal.ts";
import { run, say, seconds } from "./lib/say.ts";

run(async () => {
  const since = performance.now();
  await buildPortal();
  say(`portal: built, ${seconds(since)}`);
});
