import "../cli/commands/bindings.ts";
