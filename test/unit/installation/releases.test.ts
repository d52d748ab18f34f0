/** Tests how a service's bindings and handled events are derived from its releases. */
import { describe, expect, it } from "@jest/globals";
import {
  findHandledPatterns,
  mergeReleases,
  type Release,
} from "../../../mixins/installation/releases.ts";

const release = (since: number, fields: Partial<Release>): Release => ({
  _id: String(since),
  service: "mail",
  home: "app_relay",
  exchange: "app.events",
  queuePrefix: "",
  consumes: [],
  since: new Date(since),
  runsUntil: new Date(since),
  isRunning: true,
  ...fields,
});

describe("bindings of a service", () => {
  const stopped = [1, 95, 100].map((time) =>
    release(time, { consumes: [`at.${time}`], isRunning: false }),
  );

  it("while the service is running, only the bindings of its running releases apply", () => {
    const running = release(101, { consumes: ["new"] });
    expect(mergeReleases([...stopped, running], 10)).toMatchObject([
      { consumes: ["new"] },
    ]);
  });

  it("while the service is down, the bindings of its most recent releases apply", () => {
    expect(mergeReleases(stopped, 10)).toMatchObject([{ consumes: ["at.95", "at.100"] }]);
  });
});

describe("the date since which a service has handled an event type", () => {
  const handling = release(9, { consumes: ["a"], handles: ["a"] });
  it.each<[string, Partial<Release>, number]>([
    ["since a node with the new contract has bound it", { consumes: ["a"] }, 1],
    ["since an earlier release has handled it", { handles: ["a"], isRunning: false }, 1],
    [
      "since its handler, if it was bound without one",
      { consumes: ["a"], handles: [] },
      9,
    ],
    ["since its handler, if a wildcard has brought it", { consumes: ["#"] }, 9],
  ])("the event type counts as handled %s", (_, earlierRelease, since) => {
    expect(findHandledPatterns([release(1, earlierRelease), handling], "mail")).toEqual(
      new Map([["a", new Date(since)]]),
    );
  });
});
