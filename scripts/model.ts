import "../cli/commands/model.ts";
