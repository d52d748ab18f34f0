import { bulkCommands, createDlqCommand } from "#backbone/repl";
import { replCommand } from "./command.ts";

export const dlq = replCommand(createDlqCommand(bulkCommands));
