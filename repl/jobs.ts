/** `jobs`: background jobs and timers by kind. */
import { asked, away, table, when } from "#backbone/repl";
import { replCommand } from "./command.ts";

interface Jobs {
  items: {
    service: string;
    kind: string;
    later: number;
    due: number;
    running: number;
    failing: number;
    nextAt: string | null;
    lastError: { code: string } | null;
  }[];
  unavailable: string[];
}

export const jobs = replCommand({
  command: "jobs",
  description: "Background jobs and timers: waiting, running and failing.",
  example: "jobs",
  run: (ask) =>
    asked<Jobs>(
      ask("ops.jobs"),
      ({ items, unavailable }) =>
        table(items, [
          { title: "service", value: ({ service }) => service, whole: true },
          { title: "kind", value: ({ kind }) => kind },
          { title: "later", value: ({ later }) => later, right: true },
          { title: "due", value: ({ due }) => due, right: true },
          { title: "running", value: ({ running }) => running, right: true },
          { title: "failing", value: ({ failing }) => failing, right: true },
          { title: "next", value: ({ nextAt }) => when(nextAt) },
          { title: "last error", value: ({ lastError }) => lastError?.code },
        ]) + away(unavailable),
    ),
});
