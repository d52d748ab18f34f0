import "../cli/commands/init.ts";
