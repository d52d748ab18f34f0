import { IS_BUILT } from "./folders.ts";

/** What the user types to run a command: a checkout has npm scripts, a build has `residents`. */
export function commandLine(name: string, options?: string): string {
  const npx = process.env.npm_lifecycle_event === "npx" ? "npx " : "";
  if (IS_BUILT) return `${npx}residents ${name}${options ? ` ${options}` : ""}`;
  const script = name === "start" ? "npm start" : `npm run ${name}`;
  return options ? `${script} -- ${options}` : script;
}
