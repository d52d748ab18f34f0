/** Prints the regular expressions that the product builds from texts when its modules load, as JSON. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { ROOT } from "../../proof/world/root.ts";
import { type Expression, PRODUCT } from "./regular-expressions.ts";

const urlOf = (file: string): string => pathToFileURL(join(ROOT, file)).href;
const builders = PRODUCT.filter((file) =>
  readFileSync(join(ROOT, file), "utf8").includes("new RegExp("),
);
const built: Expression[] = [];

globalThis.RegExp = new Proxy(RegExp, {
  construct(target, parameters, heir) {
    const made: RegExp = Reflect.construct(target, parameters, heir);
    const caller = new Error().stack?.split("\n")[2] ?? "";
    const place = builders.find((file) => caller.includes(urlOf(file)));
    if (place) built.push({ source: made.source, flags: made.flags, place });
    return made;
  },
});
for (const file of builders) await import(urlOf(file));
console.log(JSON.stringify(built));
