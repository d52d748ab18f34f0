/**
 * Caches module resolution to speed up the start of nodes and tests, which preload this file. Without it, Node resolves
 * each of about 10,000 imports separately, and parses the `imports` and `exports` of a package.json for every file. The
 * cache does not change the results.
 */
import { lstatSync } from "node:fs";
import { findPackageJSON, type ResolveFnOutput, registerHooks } from "node:module";

type Resolve = () => ResolveFnOutput;

/**
 * The cached resolutions. The key is the file's URL for a relative import, and otherwise the importer's package plus
 * the specifier.
 */
const resolutions = new Map<string, ResolveFnOutput>();
/**
 * The module format (such as `module` or `commonjs`) for each folder and file extension. Folders whose path contains a
 * symlink are not cached.
 */
const formats = new Map<string, string>();
/** The path of the nearest package.json for each folder. */
const packageJsonPaths = new Map<string, string>();

const toFolder = (url: string): string => url.slice(0, url.lastIndexOf("/") + 1);

function getOrCompute<T>(cache: Map<string, T>, key: string, compute: () => T): T {
  const value = cache.get(key) ?? compute();
  cache.set(key, value);
  return value;
}

/**
 * Resolves a file's URL. Files with the same folder and extension have the same module format, so Node's resolver is
 * needed only for the first of them.
 */
function resolveFile(file: URL, resolveDefault: Resolve): ResolveFnOutput {
  const url = file.href;
  const formatKey = toFolder(url) + url.slice(url.lastIndexOf("."));
  const format = formats.get(formatKey);
  if (format && lstatSync(file, { throwIfNoEntry: false })?.isFile())
    return { url, format };
  const resolution = resolveDefault();
  if (resolution.url === url && resolution.format)
    formats.set(formatKey, resolution.format);
  return resolution;
}

function resolveImport(
  specifier: string,
  parent: string,
  resolveDefault: Resolve,
): ResolveFnOutput {
  if (specifier.startsWith(".")) {
    const file = new URL(specifier, parent);
    return getOrCompute(resolutions, file.href, () => resolveFile(file, resolveDefault));
  }
  const folder = toFolder(parent);
  const scope = getOrCompute(
    packageJsonPaths,
    folder,
    () => findPackageJSON(parent) ?? folder,
  );
  return getOrCompute(resolutions, `${scope} ${specifier}`, resolveDefault);
}

registerHooks({
  resolve(specifier, context, next) {
    const { parentURL, conditions } = context;
    const resolveDefault: Resolve = () => next(specifier, context);
    if (!parentURL?.startsWith("file:") || !conditions.includes("import"))
      return resolveDefault();
    const { url, format } = resolveImport(specifier, parentURL, resolveDefault);
    return { url, format, shortCircuit: true };
  },
});
