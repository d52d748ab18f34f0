/**
 * Runs the command whose file is the first argument. If the command can't be loaded, for example because of a syntax
 * error in a contract, it starts again at the next save. It imports no source file that could have such an error.
 */
import { watch } from "node:fs";
import { pathToFileURL } from "node:url";

const commandLine = [process.execPath, ...process.execArgv, ...process.argv.slice(1)];
process.argv.splice(1, 1);

await import(pathToFileURL(process.argv[1] ?? "").href).catch((error: unknown) => {
  console.error(error);
  // The process is replaced, because Node remembers the modules that have failed to load.
  for (const folder of ["services", "mixins", "cli"])
    watch(folder, { recursive: true }, (_, name) => {
      if (name?.endsWith(".ts")) process.execve?.(process.execPath, commandLine);
    });
  console.log("! The code can't be loaded; it starts again when you save a file");
});
