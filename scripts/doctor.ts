import "../cli/commands/doctor.ts";
