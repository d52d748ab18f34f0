import { bulkCommands, dlqWith } from "#backbone/repl";
import { replCommand } from "./command.ts";

export const dlq = replCommand(dlqWith(bulkCommands));
