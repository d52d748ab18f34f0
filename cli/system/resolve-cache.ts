/**
 * Preloaded by nodes and tests. Node resolves each of a start's 10,000 imports anew, and parses the `imports` and
 * `exports` of a package.json for every file. With this hook it is asked once, and the answers stay the same.
 */
import { lstatSync } from "node:fs";
import { findPackageJSON, type ResolveFnOutput, registerHooks } from "node:module";

type Resolve = () => ResolveFnOutput;

/** By a file's URL, or by the importer's package and a name. */
const answers = new Map<string, ResolveFnOutput>();
/** By folder and extension. Only for folders whose path has no link. */
const formats = new Map<string, string>();
/** By folder. */
const packages = new Map<string, string>();

const toFolder = (url: string): string => url.slice(0, url.lastIndexOf("/") + 1);

function remember<T>(known: Map<string, T>, key: string, find: () => T): T {
  const value = known.get(key) ?? find();
  known.set(key, value);
  return value;
}

/** Files in one folder have the same format if they have the same extension. */
function resolveFile(file: URL, ask: Resolve): ResolveFnOutput {
  const url = file.href;
  const kind = toFolder(url) + url.slice(url.lastIndexOf("."));
  const format = formats.get(kind);
  if (format && lstatSync(file, { throwIfNoEntry: false })?.isFile())
    return { url, format };
  const answer = ask();
  if (answer.url === url && answer.format) formats.set(kind, answer.format);
  return answer;
}

function resolveImport(specifier: string, parent: string, ask: Resolve): ResolveFnOutput {
  if (specifier.startsWith(".")) {
    const file = new URL(specifier, parent);
    return remember(answers, file.href, () => resolveFile(file, ask));
  }
  const folder = toFolder(parent);
  const scope = remember(packages, folder, () => findPackageJSON(parent) ?? folder);
  return remember(answers, `${scope} ${specifier}`, ask);
}

registerHooks({
  resolve(specifier, context, next) {
    const { parentURL, conditions } = context;
    const ask: Resolve = () => next(specifier, context);
    if (!parentURL?.startsWith("file:") || !conditions.includes("import")) return ask();
    const { url, format } = resolveImport(specifier, parentURL, ask);
    return { url, format, shortCircuit: true };
  },
});
