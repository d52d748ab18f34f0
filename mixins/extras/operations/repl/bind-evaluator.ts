import type { ReplOptions } from "node:repl";

let isBound = false;

/**
 * Makes Node call a REPL's `eval` function with the REPL as `this`. Node 26 calls it without, and moleculer-repl 0.7
 * and 0.8 then fail at every command (https://github.com/moleculerjs/moleculer-repl/issues/80).
 */
export function bindReplEvaluator(): void {
  if (isBound) return;
  isBound = true;
  const repl = process.getBuiltinModule("node:repl");
  const { start } = repl;
  repl.start = (...args) => {
    const { eval: evaluate, ...options } = Object(args[0]) as ReplOptions;
    if (!evaluate) return start(...args);
    const server = start({
      ...options,
      eval: (...input) => evaluate.apply(server, input),
    });
    return server;
  };
}
