import "../cli/commands/backup.ts";
