import "../cli/commands/start.ts";
