import "../cli/commands/restore.ts";
