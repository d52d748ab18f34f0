/** Prints, as JSON, the regular expressions that the product builds with `new RegExp` while its modules load. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { ROOT } from "#harness/root";
import { type Expression, PRODUCT_FILES } from "./regular-expressions.ts";

const toFileUrl = (file: string): string => pathToFileURL(join(ROOT, file)).href;
const builders = PRODUCT_FILES.filter((file) =>
  readFileSync(join(ROOT, file), "utf8").includes("new RegExp("),
);
const built: Expression[] = [];

globalThis.RegExp = new Proxy(RegExp, {
  construct(target, parameters, newTarget) {
    const regExp: RegExp = Reflect.construct(target, parameters, newTarget);
    const caller = new Error().stack?.split("\n")[2] ?? "";
    const place = builders.find((file) => caller.includes(toFileUrl(file)));
    if (place) built.push({ source: regExp.source, flags: regExp.flags, place });
    return regExp;
  },
});
for (const file of builders) await import(toFileUrl(file));
console.log(JSON.stringify(built));
