import "../cli/commands/repl.ts";
