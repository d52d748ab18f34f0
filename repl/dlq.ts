import { bulkCommands } from "#backbone/internal";
import { dlqWith } from "#backbone/repl";
import { replCommand } from "./command.ts";

export const dlq = replCommand(dlqWith(bulkCommands));
