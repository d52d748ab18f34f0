import "../cli/commands/team.ts";
