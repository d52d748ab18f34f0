/** Tests when a private server that is alive gets restarted, and the check of the limit on open files. */
import { expect, it, jest } from "@jest/globals";
import { checkOpenFiles } from "../../../cli/servers/open-files.ts";
import { StallDetector } from "../../../cli/system/stall-watch.ts";

const STALLED = { isServing: false, hasRoom: true, work: { ticks: 0, bytes: 0 } };

/** Returns the numbers of the checks, which are 10 s apart, at which the server is restarted. */
function listRestarts(count, observe) {
  const detector = new StallDetector();
  return Array.from({ length: count }, (_, index) => index + 1).filter((check) =>
    detector.isRestartDue({ ...STALLED, ...observe(check) }),
  );
}

it("a stalled server is restarted after two minutes, and then after twice as long each time, up to 32 minutes", () => {
  expect(listRestarts(600, () => ({}))).toEqual([12, 36, 84, 180, 372, 564]);
});

it("the wait is two minutes again once the server has served a client", () => {
  expect(listRestarts(40, (check) => ({ isServing: check === 20 }))).toEqual([12, 32]);
});

it("the two minutes begin only when the disk has room", () => {
  expect(listRestarts(120, (check) => ({ hasRoom: check > 100 }))).toEqual([112]);
});

it("a server whose data may be damaged is restarted after one minute each time", () => {
  expect(listRestarts(20, () => ({ isSuspect: true }))).toEqual([6, 12, 18]);
});

it("a new process gets the whole time, whatever the one before it did", () => {
  expect(listRestarts(30, (check) => ({ pid: check < 10 ? 1 : 2 }))).toEqual([22]);
});

it.each([
  ["serves clients", () => ({ isServing: true })],
  ["reads its data", (check) => ({ work: { ticks: 0, bytes: check * 5e6 } })],
  ["computes", (check) => ({ work: { ticks: check * 300, bytes: 0 } })],
  ["can't be observed", () => ({ work: undefined })],
])("a server that %s is never restarted", (_, observe) => {
  expect(listRestarts(100, observe)).toEqual([]);
});

it("a limit of 1,024 open files stops a start of all services, and other low limits only cause a warning", () => {
  expect(() => checkOpenFiles(true, 1_024)).toThrow(
    /limit on open files is 1024.*ulimit -n/,
  );
  const log = jest.spyOn(console, "log").mockImplementation(() => {});
  try {
    checkOpenFiles(true, 4_096);
    expect(log).not.toHaveBeenCalled();
    checkOpenFiles(false, 1_024);
    checkOpenFiles(true, 2_048);
    expect(log).toHaveBeenCalledTimes(2);
  } finally {
    log.mockRestore();
  }
});
