import "../cli/commands/admin.ts";
